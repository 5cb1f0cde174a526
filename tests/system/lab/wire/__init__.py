"""Captures of the traffic in a lab, and what they tell."""

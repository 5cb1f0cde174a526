"""Leasehold as it is installed: packages, images, and the data of earlier releases."""

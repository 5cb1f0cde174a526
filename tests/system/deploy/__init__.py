"""Tests of the ways to deploy Leasehold: replicated containers, Kubernetes, and backups."""

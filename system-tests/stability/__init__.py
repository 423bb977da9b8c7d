"""The check that a slow or busy master is not replaced. `check_stability.py` runs it."""

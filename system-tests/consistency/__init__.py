"""Records what clients observe while faults are injected, and checks that history. system-tests/check_history.py runs it."""

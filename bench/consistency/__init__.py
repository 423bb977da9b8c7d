"""Records what clients observe while faults are injected, and checks that history. bench/check_history.py runs it."""

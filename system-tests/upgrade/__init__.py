"""The scenarios of scripts/rolling_upgrade.py."""

"""The benchmark suite behind bench/run: it measures Vedette beside its peers, stores the results and writes the results page."""
import sys
from pathlib import Path

# The fixture that starts deployments belongs to the system tests.
sys.path.append(str(Path(__file__).resolve().parents[2] / "system-tests"))

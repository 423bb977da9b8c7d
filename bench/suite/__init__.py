"""The benchmark suite behind bench/run: it measures Vedette beside its peers, stores the results and writes the results page."""

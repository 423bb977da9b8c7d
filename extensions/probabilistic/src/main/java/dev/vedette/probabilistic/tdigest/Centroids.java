package dev.vedette.probabilistic.tdigest;

/** A sequence of centroids, sorted by mean. */
interface Centroids {

    int centroids();

    double mean(int centroid);

    long weight(int centroid);

    /** Returns how many of the first {@code end} centroids have a mean below the value, or also equal to it. */
    default int countBelow(double value, boolean orEqual, int end) {
        int low = 0;
        int high = end;
        while (low < high) {
            int middle = (low + high) >>> 1;
            double mean = mean(middle);
            if (mean < value || (orEqual && mean == value)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}

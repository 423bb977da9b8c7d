package dev.vedette.store.type.sortedset;

import java.util.List;

/**
 * A polygon for GEOSEARCH BYPOLYGON. Its edges are straight lines in longitude and latitude, so it never crosses the
 * antimeridian. Distances are measured from the mean of its vertices on the sphere.
 */
final class GeoPolygon {

    /** The search covers the bounding box with at most this many cells in each direction. */
    private static final int CELLS_ACROSS = 4;

    private final List<GeoCommands.Point> vertices;
    private final double centerLongitude;
    private final double centerLatitude;

    GeoPolygon(List<GeoCommands.Point> vertices) {
        this.vertices = vertices;
        double x = 0;
        double y = 0;
        double z = 0;
        for (GeoCommands.Point vertex : vertices) {
            double longitude = Math.toRadians(vertex.longitude());
            double latitude = Math.toRadians(vertex.latitude());
            x += Math.cos(latitude) * Math.cos(longitude);
            y += Math.cos(latitude) * Math.sin(longitude);
            z += Math.sin(latitude);
        }
        centerLongitude = Math.toDegrees(Math.atan2(y, x));
        centerLatitude = Math.toDegrees(Math.atan2(z, Math.hypot(x, y)));
    }

    /** Applies the even-odd rule: a point is inside if a ray from it to the east crosses an odd number of edges. */
    private boolean contains(double longitude, double latitude) {
        boolean inside = false;
        GeoCommands.Point from = vertices.getLast();
        for (GeoCommands.Point to : vertices) {
            if (from.latitude() > latitude != to.latitude() > latitude) {
                double along = (latitude - to.latitude()) / (from.latitude() - to.latitude());
                inside ^= longitude < to.longitude() + along * (from.longitude() - to.longitude());
            }
            from = to;
        }
        return inside;
    }

    /** Visits the set's members inside the polygon by scanning the geohash cells that cover its bounding box. */
    void search(SortedSetValue set, GeoShape.MatchVisitor visitor) {
        long west = Long.MAX_VALUE;
        long south = Long.MAX_VALUE;
        long east = 0;
        long north = 0;
        for (GeoCommands.Point vertex : vertices) {
            long column = GeoHash.part(vertex.longitude(), GeoHash.LONGITUDE_MAX, GeoHash.STEPS);
            long row = GeoHash.part(vertex.latitude(), GeoHash.LATITUDE_MAX, GeoHash.STEPS);
            west = Math.min(west, column);
            east = Math.max(east, column);
            south = Math.min(south, row);
            north = Math.max(north, row);
        }
        int shift = 0;
        while (Math.max((east >> shift) - (west >> shift), (north >> shift) - (south >> shift)) >= CELLS_ACROSS) {
            shift++;
        }
        for (long column = west >> shift; column <= east >> shift; column++) {
            for (long row = south >> shift; row <= north >> shift; row++) {
                long cell = GeoHash.interleave(column, row);
                double firstScore = (double) (cell << 2 * shift);
                double endScore = (double) ((cell + 1) << 2 * shift);
                if (!GeoShape.search(set, firstScore, endScore, this::distanceWithin, visitor)) {
                    return;
                }
            }
        }
    }

    private double distanceWithin(double longitude, double latitude) {
        return contains(longitude, latitude)
                ? GeoHash.distance(centerLongitude, centerLatitude, longitude, latitude)
                : -1;
    }
}

package dev.vedette.store.type.sortedset;

import java.util.function.DoubleBinaryOperator;

/**
 * A circle or a box on the earth's surface, with the search for the members inside it.
 *
 * <p>The search picks a geohash cell size that suits the shape, then scans the center's cell and its eight neighbors.
 * It skips neighbors that the shape does not reach.
 *
 * <pre>
 *   +----+----+----+
 *   | NW | N  | NE |      each cell is one range of scores;
 *   +----+----+----+      the search order is
 *   | W  | C  | E  |      C N S E W NE NW SE SW
 *   +----+----+----+
 *   | SW | S  | SE |
 *   +----+----+----+
 * </pre>
 */
abstract sealed class GeoShape {

    /** Half the length of the equator in Web Mercator. */
    private static final double MERCATOR_METERS = 20037726.37;

    /** The (east, north) offsets of the nine cells, in search order. */
    private static final int[][] CELLS = {{0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}};

    private static final double LATITUDE_OF_NARROW_CELLS = 66;
    private static final double LATITUDE_OF_VERY_NARROW_CELLS = 80;

    final double longitude;
    final double latitude;

    /** The distance from the center to the western and eastern edges. */
    final double halfWidthMeters;

    /** The distance from the center to the northern and southern edges. */
    final double halfHeightMeters;

    /** The distance from the center to the shape's farthest point. */
    final double reachMeters;

    private GeoShape(double longitude, double latitude, double halfWidth, double halfHeight, double reach) {
        this.longitude = longitude;
        this.latitude = latitude;
        this.halfWidthMeters = halfWidth;
        this.halfHeightMeters = halfHeight;
        this.reachMeters = reach;
    }

    /** Receives the members that a search finds. Returns false to stop the search. */
    @FunctionalInterface
    interface MatchVisitor {
        boolean place(MemberCursor member, double longitude, double latitude, double meters);
    }

    /** Returns the distance in meters from the center to a position, or -1 if the position is outside the shape. */
    abstract double distanceWithin(double longitude, double latitude);

    /** All positions within {@code meters} of the center. */
    static final class Circle extends GeoShape {
        Circle(double longitude, double latitude, double meters) {
            super(longitude, latitude, meters, meters, meters);
        }

        @Override
        double distanceWithin(double longitude, double latitude) {
            double distance = GeoHash.distance(this.longitude, this.latitude, longitude, latitude);
            return distance > reachMeters ? -1 : distance;
        }
    }

    /**
     * All positions within half the height (along the meridian) and half the width (along the parallel) of the center.
     */
    static final class Box extends GeoShape {
        Box(double longitude, double latitude, double halfWidth, double halfHeight) {
            super(
                    longitude,
                    latitude,
                    halfWidth,
                    halfHeight,
                    Math.sqrt(halfWidth * halfWidth + halfHeight * halfHeight));
        }

        @Override
        double distanceWithin(double longitude, double latitude) {
            if (GeoHash.latitudeDistance(latitude, this.latitude) > halfHeightMeters
                    || GeoHash.distance(longitude, latitude, this.longitude, latitude) > halfWidthMeters) {
                return -1;
            }
            return GeoHash.distance(this.longitude, this.latitude, longitude, latitude);
        }
    }

    // ------------------------------------------------------------------ the search

    /** Visits the set's members inside the shape, ordered by cell and then by score. */
    void search(SortedSetValue set, MatchVisitor visitor) {
        Cells cells = cells();
        int last = 0;
        for (int i = 0; i < CELLS.length; i++) {
            if (!cells.mayOverlap(CELLS[i][0], CELLS[i][1])) {
                continue;
            }
            // If cells span half the earth, the neighbors on both sides are the same cell.
            if (last > 0 && cells.firstScore(i) == cells.firstScore(last)) {
                continue;
            }
            if (!search(set, cells.firstScore(i), cells.endScore(i), this::distanceWithin, visitor)) {
                return;
            }
            last = i;
        }
    }

    /**
     * Visits the members of one cell for which {@code distanceWithin} does not return -1. Returns false if the visitor
     * stopped the search.
     */
    static boolean search(
            SortedSetValue set,
            double firstScore,
            double endScore,
            DoubleBinaryOperator distanceWithin,
            MatchVisitor visitor) {
        MemberCursor members = set.ranked(set.countBelow(firstScore, false), false);
        while (members.next() && members.score() < endScore) {
            double placeLongitude = GeoHash.longitude(members.score());
            double placeLatitude = GeoHash.latitude(members.score());
            double meters = distanceWithin.applyAsDouble(placeLongitude, placeLatitude);
            if (meters != -1 && !visitor.place(members, placeLongitude, placeLatitude, meters)) {
                return false;
            }
        }
        return true;
    }

    private Cells cells() {
        double up = GeoHash.degrees(halfHeightMeters);
        // The edge nearer to the pole spans more degrees.
        double pole = latitude < 0 ? latitude - up : latitude + up;
        double aside = GeoHash.degrees(halfWidthMeters) / GeoHash.cosine(pole);
        Cells cells = new Cells(steps(reachMeters), aside, up);
        return cells.steps > 1 && !cells.coverTheShape() ? new Cells(cells.steps - 1, aside, up) : cells;
    }

    /** Returns the bits per coordinate at which the nine cells around the center cover a circle of this radius. */
    private int steps(double meters) {
        if (meters == 0) {
            return GeoHash.STEPS;
        }
        int steps = -1;
        for (double reach = meters; reach < MERCATOR_METERS; reach *= 2) {
            steps++;
        }
        if (Math.abs(latitude) > LATITUDE_OF_NARROW_CELLS) {
            steps--;
        }
        if (Math.abs(latitude) > LATITUDE_OF_VERY_NARROW_CELLS) {
            steps--;
        }
        return Math.clamp(steps, 1, GeoHash.STEPS);
    }

    /** The center's cell and its eight neighbors, all of the same size. */
    private final class Cells {
        private final int steps;
        private final long column;
        private final long row;
        private final double west;
        private final double east;
        private final double south;
        private final double north;

        /**
         * Creates cells of {@code steps} bits for a shape that extends {@code aside} degrees east and west and {@code
         * up} degrees north and south.
         */
        Cells(int steps, double aside, double up) {
            this.steps = steps;
            column = GeoHash.part(longitude, GeoHash.LONGITUDE_MAX, steps);
            row = GeoHash.part(latitude, GeoHash.LATITUDE_MAX, steps);
            west = longitude - aside;
            east = longitude + aside;
            south = latitude - up;
            north = latitude + up;
        }

        private double columnStart(long column) {
            return GeoHash.start(column, GeoHash.LONGITUDE_MAX, steps);
        }

        private double rowStart(long row) {
            return GeoHash.start(row, GeoHash.LATITUDE_MAX, steps);
        }

        /** Returns the index of a neighboring column or row, wrapping around at the edge of the map. */
        private long neighbor(long number, int offset) {
            return offset == 0 ? number : number + offset & (1L << steps) - 1;
        }

        boolean coverTheShape() {
            return !(rowStart(neighbor(row, 1) + 1) < north
                    || rowStart(neighbor(row, -1)) > south
                    || columnStart(neighbor(column, 1) + 1) < east
                    || columnStart(neighbor(column, -1)) > west);
        }

        /** Returns true if the shape may overlap the cell at this offset from the center's cell. */
        boolean mayOverlap(int eastward, int northward) {
            if (steps < 2) {
                return true;
            }
            boolean reaches = true;
            if (northward < 0) {
                reaches = !(rowStart(row) < south);
            } else if (northward > 0) {
                reaches = !(rowStart(row + 1) > north);
            }
            if (eastward < 0) {
                return reaches && !(columnStart(column) < west);
            } else if (eastward > 0) {
                return reaches && !(columnStart(column + 1) > east);
            }
            return reaches;
        }

        private long bits(int cell) {
            return GeoHash.interleave(neighbor(column, CELLS[cell][0]), neighbor(row, CELLS[cell][1]));
        }

        double firstScore(int cell) {
            return (double) (bits(cell) << 2 * (GeoHash.STEPS - steps));
        }

        double endScore(int cell) {
            return (double) (bits(cell) + 1 << 2 * (GeoHash.STEPS - steps));
        }
    }
}

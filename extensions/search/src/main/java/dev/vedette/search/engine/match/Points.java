package dev.vedette.search.engine.match;

import java.io.IOException;
import java.util.BitSet;
import java.util.function.IntConsumer;
import org.apache.lucene.document.DoublePoint;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PointValues;
import org.apache.lucene.index.PointValues.Relation;

/** Finds the documents that have a point in a region: a range of numbers, a set of hash slots or a circle on the earth. */
final class Points {

    /** The radius that Redis's GEO commands use. */
    private static final double EARTH_METERS = 6372797.560856;

    /** Widens bounding boxes against rounding errors. */
    private static final double MARGIN_DEGREES = 1e-6;

    /** Its arguments are points in Lucene's encoding. */
    interface Region {
        /** Relates the region to a bounding box. */
        Relation compare(byte[] min, byte[] max);

        default boolean contains(byte[] point) {
            return compare(point, point) == Relation.CELL_INSIDE_QUERY;
        }
    }

    private Points() {}

    /** Reports documents in any order, possibly several times, and including deleted ones. */
    static void find(IndexReader reader, String field, Region region, Progress progress, IntConsumer found)
            throws IOException {
        for (LeafReaderContext leaf : reader.leaves()) {
            PointValues points = leaf.reader().getPointValues(field);
            if (points == null
                    || region.compare(points.getMinPackedValue(), points.getMaxPackedValue())
                            == Relation.CELL_OUTSIDE_QUERY) {
                continue;
            }
            points.intersect(new PointValues.IntersectVisitor() {
                @Override
                public void visit(int doc) {
                    found.accept(leaf.docBase + doc);
                }

                @Override
                public void visit(int doc, byte[] point) {
                    progress.step();
                    if (region.contains(point)) {
                        visit(doc);
                    }
                }

                @Override
                public Relation compare(byte[] min, byte[] max) {
                    return region.compare(min, max);
                }
            });
        }
    }

    /** Both bounds are inclusive. */
    static Region between(long low, long high) {
        return (min, max) -> {
            long first = LongPoint.decodeDimension(min, 0);
            long last = LongPoint.decodeDimension(max, 0);
            return relation(last < low || first > high, first >= low && last <= high);
        };
    }

    static Region outside(BitSet slots) {
        return (min, max) -> {
            int first = (int) LongPoint.decodeDimension(min, 0);
            int last = (int) LongPoint.decodeDimension(max, 0);
            if (first == last) {
                return relation(slots.get(first), true);
            }
            return relation(slots.nextClearBit(first) > last, false);
        };
    }

    static Region circle(double longitude, double latitude, double meters) {
        double angle = meters / EARTH_METERS;
        double height = Math.toDegrees(angle) + MARGIN_DEGREES;
        double cosine = Math.cos(Math.toRadians(latitude));
        double width = Math.abs(latitude) + height >= 90
                ? 360
                : Math.toDegrees(Math.asin(Math.min(1, Math.sin(angle) / cosine))) + MARGIN_DEGREES;
        boolean wraps = Math.abs(longitude) + width >= 180;
        return new Region() {
            @Override
            public Relation compare(byte[] min, byte[] max) {
                boolean disjoint = latitude(max) < latitude - height
                        || latitude(min) > latitude + height
                        || !wraps && (longitude(max) < longitude - width || longitude(min) > longitude + width);
                return relation(disjoint, false);
            }

            @Override
            public boolean contains(byte[] point) {
                double north = Math.sin(Math.toRadians(latitude(point) - latitude) / 2);
                double east = Math.sin(Math.toRadians(longitude(point) - longitude) / 2);
                double haversine = north * north + cosine * Math.cos(Math.toRadians(latitude(point))) * east * east;
                return 2 * EARTH_METERS * Math.asin(Math.sqrt(Math.min(1, haversine))) <= meters;
            }
        };
    }

    private static double longitude(byte[] point) {
        return DoublePoint.decodeDimension(point, 0);
    }

    private static double latitude(byte[] point) {
        return DoublePoint.decodeDimension(point, Double.BYTES);
    }

    private static Relation relation(boolean disjoint, boolean covered) {
        if (disjoint) {
            return Relation.CELL_OUTSIDE_QUERY;
        }
        return covered ? Relation.CELL_INSIDE_QUERY : Relation.CELL_CROSSES_QUERY;
    }
}

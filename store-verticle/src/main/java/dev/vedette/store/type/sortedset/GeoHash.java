package dev.vedette.store.type.sortedset;

import dev.vedette.machine.SystemMath;
import java.nio.charset.StandardCharsets;

/**
 * Encodes positions as sorted set scores. Longitude and latitude are each quantized to 26 bits, counted from the
 * south-west, and interleaved into 52 bits.
 *
 * <pre>
 *   bit 51     50      49     ...    1       0
 *   longitude  lat.    lon.          lon.    lat.
 * </pre>
 *
 * <p>A prefix of these bits identifies a cell, so the members of a cell are contiguous in a sorted set. Longitude
 * ranges from -180 to 180 and latitude from -85.05112878 to 85.05112878 (the limits of Web Mercator). As in Redis, a
 * coordinate exactly on the upper limit quantizes to 2^26, so a score can have more than 52 bits.
 */
final class GeoHash {

    static final double LONGITUDE_MAX = 180;
    static final double LATITUDE_MAX = 85.05112878;

    /** Bits per coordinate in a score. */
    static final int STEPS = 26;

    private static final double EARTH_RADIUS_METERS = 6372797.560856;
    private static final double RADIANS = Math.PI / 180;
    private static final byte[] ALPHABET = "0123456789bcdefghjkmnpqrstuvwxyz".getBytes(StandardCharsets.US_ASCII);
    private static final int TEXT_LENGTH = 11;
    private static final int TEXT_BITS = 5;

    private GeoHash() {}

    // ------------------------------------------------------------------ coordinates and scores

    static long score(double longitude, double latitude) {
        return interleave(part(longitude, LONGITUDE_MAX, STEPS), part(latitude, LATITUDE_MAX, STEPS));
    }

    /**
     * Divides the range from {@code -max} to {@code max} into 2^{@code steps} intervals and returns the index of the
     * coordinate's interval.
     */
    static long part(double coordinate, double max, int steps) {
        return (long) ((coordinate + max) / (max + max) * (1L << steps));
    }

    /** Returns the lower bound of an interval; the inverse of {@link #part}. */
    static double start(long part, double max, int steps) {
        return -max + (double) part / (1L << steps) * (max + max);
    }

    private static double middle(long part, double max) {
        double middle = (start(part, max, STEPS) + start(part + 1 & 0xffffffffL, max, STEPS)) / 2;
        return Math.min(Math.max(middle, -max), max);
    }

    /** Returns the longitude of the center of the score's cell. */
    static double longitude(double score) {
        return middle(everySecond((long) score >>> 1), LONGITUDE_MAX);
    }

    /** Returns the latitude of the center of the score's cell. */
    static double latitude(double score) {
        return middle(everySecond((long) score), LATITUDE_MAX);
    }

    /** Interleaves the bits of both values. The longitude takes the higher bit of each pair. */
    static long interleave(long longitudePart, long latitudePart) {
        return spread(longitudePart) << 1 | spread(latitudePart);
    }

    /** Spreads the low 32 bits over the even bit positions. */
    private static long spread(long bits) {
        return Long.expand(bits & 0xffffffffL, 0x5555555555555555L);
    }

    private static long everySecond(long bits) {
        return Long.compress(bits, 0x5555555555555555L);
    }

    // ------------------------------------------------------------------ text

    /**
     * Returns the standard 11-character geohash, which uses a latitude range of -90 to 90. The last character is always
     * 0.
     */
    static byte[] text(double score) {
        long bits = interleave(part(longitude(score), LONGITUDE_MAX, STEPS), part(latitude(score), 90, STEPS));
        byte[] text = new byte[TEXT_LENGTH];
        for (int i = 0; i < TEXT_LENGTH - 1; i++) {
            text[i] = ALPHABET[(int) (bits >>> 2 * STEPS - (i + 1) * TEXT_BITS) & 0x1f];
        }
        text[TEXT_LENGTH - 1] = ALPHABET[0];
        return text;
    }

    // ------------------------------------------------------------------ distances

    /** Returns the great-circle distance in meters (haversine formula). */
    static double distance(double longitude1, double latitude1, double longitude2, double latitude2) {
        double v = SystemMath.sin((longitude2 * RADIANS - longitude1 * RADIANS) / 2);
        if (v == 0) {
            return latitudeDistance(latitude1, latitude2);
        }
        double u = SystemMath.sin((latitude2 * RADIANS - latitude1 * RADIANS) / 2);
        double a = u * u + SystemMath.cos(latitude1 * RADIANS) * SystemMath.cos(latitude2 * RADIANS) * v * v;
        return 2 * EARTH_RADIUS_METERS * SystemMath.asin(Math.sqrt(a));
    }

    /** Returns the distance in meters between two latitudes along a meridian. */
    static double latitudeDistance(double latitude1, double latitude2) {
        return EARTH_RADIUS_METERS * Math.abs(latitude2 * RADIANS - latitude1 * RADIANS);
    }

    /** Converts a distance along a meridian or the equator from meters to degrees. */
    static double degrees(double meters) {
        return meters / EARTH_RADIUS_METERS / RADIANS;
    }

    /** Returns the cosine of a latitude given in degrees. */
    static double cosine(double latitude) {
        return SystemMath.cos(latitude * RADIANS);
    }
}

package dev.vedette.search.expression;

import java.util.ArrayList;
import java.util.List;

/** The function {@code geodistance}. Each of its two points is a string "longitude,latitude" or two numbers. */
final class GeoDistance {

    /** The radius that GEODIST uses. */
    private static final double EARTH_RADIUS_METERS = 6372797.560856;

    private GeoDistance() {}

    /** Returns the haversine distance, rounded to centimeters, or NaN if a point is invalid. */
    static double meters(List<Object> arguments) {
        List<Double> degrees = new ArrayList<>();
        for (Object argument : arguments) {
            if (argument instanceof String text && degrees.size() % 2 == 0 && separator(text) > 0) {
                degrees.add(Values.number(text.substring(0, separator(text)).strip()));
                degrees.add(Values.number(text.substring(separator(text) + 1).strip()));
            } else {
                degrees.add(Values.number(argument));
            }
        }
        if (degrees.size() != 4
                || !isPoint(degrees.get(0), degrees.get(1))
                || !isPoint(degrees.get(2), degrees.get(3))) {
            return Double.NaN;
        }
        double latitude1 = Math.toRadians(degrees.get(1));
        double latitude2 = Math.toRadians(degrees.get(3));
        double u = Math.sin((latitude2 - latitude1) / 2);
        double v = Math.sin(Math.toRadians(degrees.get(2) - degrees.get(0)) / 2);
        double haversine = Math.min(1, u * u + Math.cos(latitude1) * Math.cos(latitude2) * v * v);
        return Math.rint(200 * EARTH_RADIUS_METERS * Math.asin(Math.sqrt(haversine))) / 100;
    }

    private static int separator(String text) {
        int comma = text.indexOf(',');
        return comma >= 0 ? comma : text.indexOf(' ');
    }

    private static boolean isPoint(double longitude, double latitude) {
        return Math.abs(longitude) <= 180 && Math.abs(latitude) <= 90;
    }
}

package dev.vedette.store.type.sortedset;

import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.after;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.syntax.Decimals;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Geospatial commands. A geo index is a sorted set whose scores are geohashes ({@link GeoHash}). Searches are
 * implemented in {@link GeoSearch}.
 */
final class GeoCommands {

    public static final List<Command> FAMILY = List.of(
            geo("geoadd", "Adds named locations to a geo index, or moves existing ones.")
                    .since("3.2.0")
                    .complexity("O(log(N)) per member added to a set of N.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, UPDATE))
                    .runs(GeoCommands::geoadd),
            geo("geodist", "Returns the distance between two members of a geo index.")
                    .since("3.2.0")
                    .complexity("O(log(N))")
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(GeoCommands::geodist),
            geo("geohash", "Returns the geohash strings of members of a geo index.")
                    .since("3.2.0")
                    .complexity("O(N) for N members requested.")
                    .arity(-2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(GeoCommands::geohash),
            geo("geopos", "Returns the longitude and latitude of members of a geo index.")
                    .since("3.2.0")
                    .complexity("O(N) for N members requested.")
                    .arity(-2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(GeoCommands::geopos),
            geo("geosearch", "Finds the members of a geo index within a circle or a box.")
                    .since("6.2.0")
                    .complexity("O(N+log(M)) for N members in the shape's bounding box and M in the set.")
                    .arity(-7)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> GeoSearch.run(call, GeoSearch.Form.SEARCH)),
            geo("geosearchstore", "Finds the members of a geo index within a circle or a box and stores them at a key.")
                    .since("6.2.0")
                    .complexity("O(N+log(M)) for N members in the shape's bounding box and M in the set.")
                    .arity(-8)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, OVERWRITE), at(2, READ))
                    .runs(call -> GeoSearch.run(call, GeoSearch.Form.SEARCH_STORE)),
            geo("georadius", "Finds or stores the members of a geo index within a radius of a point.")
                    .since("3.2.0")
                    .complexity("O(N+log(M)) for N members in the circle's bounding box and M in the set.")
                    .arity(-6)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.MOVABLEKEYS)
                    .keys(at(1, READ), after("STORE", 6, OVERWRITE), after("STOREDIST", 6, OVERWRITE))
                    .runs(call -> GeoSearch.run(call, GeoSearch.Form.RADIUS)),
            geo("georadius_ro", "Finds the members of a geo index within a radius of a point.")
                    .since("3.2.10")
                    .complexity("O(N+log(M)) for N members in the circle's bounding box and M in the set.")
                    .arity(-6)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> GeoSearch.run(call, GeoSearch.Form.RADIUS_READONLY)),
            geo("georadiusbymember", "Finds or stores the members of a geo index within a radius of a member.")
                    .since("3.2.0")
                    .complexity("O(N+log(M)) for N members in the circle's bounding box and M in the set.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.MOVABLEKEYS)
                    .keys(at(1, READ), after("STORE", 5, OVERWRITE), after("STOREDIST", 5, OVERWRITE))
                    .runs(call -> GeoSearch.run(call, GeoSearch.Form.RADIUS_BY_MEMBER)),
            geo("georadiusbymember_ro", "Finds the members of a geo index within a radius of a member.")
                    .since("3.2.10")
                    .complexity("O(N+log(M)) for N members in the circle's bounding box and M in the set.")
                    .arity(-5)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> GeoSearch.run(call, GeoSearch.Form.RADIUS_BY_MEMBER_READONLY)));

    private static final byte[] ZADD = "zadd".getBytes(StandardCharsets.US_ASCII);

    /** Distances have four decimals. */
    private static final int DISTANCE_DECIMALS = 4;

    private static final double DISTANCE_SCALE = 10_000;

    private GeoCommands() {}

    private static Command geo(String name, String summary) {
        return command(name, summary).group("geo").acl(AclCategory.GEO);
    }

    // ------------------------------------------------------------------ coordinates, units and distances

    /** A position in degrees. */
    record Point(double longitude, double latitude) {}

    /**
     * Parses the longitude at {@code arg} and the latitude after it. Replies with an error and returns null if they are
     * invalid.
     */
    static @Nullable Point pointArg(Call call, int arg) {
        double longitude = call.doubleArg(arg);
        if (call.failed()) {
            return null;
        }
        double latitude = call.doubleArg(arg + 1);
        if (call.failed()) {
            return null;
        }
        if (Math.abs(longitude) > GeoHash.LONGITUDE_MAX || Math.abs(latitude) > GeoHash.LATITUDE_MAX) {
            call.fail("ERR invalid longitude,latitude pair " + sixDecimals(longitude) + "," + sixDecimals(latitude));
            return null;
        }
        return new Point(longitude, latitude);
    }

    private static String sixDecimals(double value) {
        if (Double.isInfinite(value)) {
            return value > 0 ? "inf" : "-inf";
        }
        String text = new BigDecimal(value).setScale(6, RoundingMode.HALF_EVEN).toPlainString();
        return value == 0 && 1 / value < 0 ? "-" + text : text;
    }

    /** Parses a distance unit and returns its length in meters. Replies with an error for an unknown unit. */
    static double unitArg(Call call, int arg) {
        Args args = call.args();
        if (args.is(arg, "m")) {
            return 1;
        } else if (args.is(arg, "km")) {
            return 1000;
        } else if (args.is(arg, "ft")) {
            return 0.3048;
        } else if (args.is(arg, "mi")) {
            return 1609.34;
        }
        call.fail("ERR unsupported unit provided. please use M, KM, FT, MI");
        return -1;
    }

    /** Replies with a distance rounded to four decimals, as a bulk string even in RESP3. */
    static void replyDistance(Replies out, double distance) {
        long scaled = (long) Math.rint(distance * DISTANCE_SCALE);
        byte[] digits = Decimals.bytes(scaled);
        int whole = Math.max(1, digits.length - DISTANCE_DECIMALS);
        byte[] text = new byte[whole + 1 + DISTANCE_DECIMALS];
        java.util.Arrays.fill(text, (byte) '0');
        text[whole] = '.';
        int to = text.length;
        for (int from = digits.length - 1; from >= 0; from--) {
            to -= to - 1 == whole ? 2 : 1;
            text[to] = digits[from];
        }
        out.bulk(text);
    }

    static void replyCoordinates(Replies out, double longitude, double latitude) {
        out.array(2);
        out.plainDouble(longitude);
        out.plainDouble(latitude);
    }

    /** Returns the score of the member named by argument {@code i}, or NaN if it is missing. */
    private static double score(@Nullable SortedSetValue set, Args args, int i) {
        return set == null ? Double.NaN : set.score(args.array(i), args.offset(i), args.length(i));
    }

    // ------------------------------------------------------------------ GEOADD

    /** Executes and propagates GEOADD as a ZADD with geohash scores. */
    private static void geoadd(Call call) {
        Args args = call.args();
        int options = 0;
        boolean countsChanges = false;
        int first = 2;
        for (; first < args.count(); first++) {
            if (args.is(first, "nx")) {
                options |= SortedSetValue.NX;
            } else if (args.is(first, "xx")) {
                options |= SortedSetValue.XX;
            } else if (args.is(first, "ch")) {
                countsChanges = true;
            } else {
                break;
            }
        }
        int left = args.count() - first;
        if (left == 0 || left % 3 != 0 || options == (SortedSetValue.NX | SortedSetValue.XX)) {
            call.fail(Errors.SYNTAX);
            return;
        }
        Args zadd = zadd(call, first);
        if (zadd != null) {
            SortedSetCommands.put(call, zadd, first, options, countsChanges);
            if (call.changes() > 0) {
                call.propagation().command(zadd.toArrays());
            }
        }
    }

    /**
     * Builds the equivalent ZADD from the locations starting at argument {@code first}. Replies with an error and
     * returns null if a coordinate is invalid.
     */
    private static @Nullable Args zadd(Call call, int first) {
        Args args = call.args();
        Args zadd = new Args();
        zadd.add(ZADD);
        for (int i = 1; i < first; i++) {
            zadd.add(args.array(i), args.offset(i), args.length(i));
        }
        for (int i = first; i < args.count(); i += 3) {
            Point point = pointArg(call, i);
            if (point == null) {
                return null;
            }
            zadd.add(Decimals.bytes(GeoHash.score(point.longitude, point.latitude)));
            zadd.add(args.array(i + 2), args.offset(i + 2), args.length(i + 2));
        }
        return zadd;
    }

    // ------------------------------------------------------------------ single members

    private static void geodist(Call call) {
        if (call.argc() > 5) {
            call.fail(Errors.SYNTAX);
            return;
        }
        double metersOfUnit = call.argc() == 5 ? unitArg(call, 4) : 1;
        if (call.failed()) {
            return;
        }
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        double from = score(set, call.args(), 2);
        double to = score(set, call.args(), 3);
        if (Double.isNaN(from) || Double.isNaN(to)) {
            call.out().nil();
            return;
        }
        double meters = GeoHash.distance(
                GeoHash.longitude(from), GeoHash.latitude(from), GeoHash.longitude(to), GeoHash.latitude(to));
        replyDistance(call.out(), meters / metersOfUnit);
    }

    private static void geohash(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        call.out().array(call.argc() - 2);
        for (int i = 2; i < call.argc(); i++) {
            double score = score(set, call.args(), i);
            if (Double.isNaN(score)) {
                call.out().nil();
            } else {
                call.out().bulk(GeoHash.text(score));
            }
        }
    }

    private static void geopos(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        call.out().array(call.argc() - 2);
        for (int i = 2; i < call.argc(); i++) {
            double score = score(set, call.args(), i);
            if (Double.isNaN(score)) {
                call.out().nilArray();
            } else {
                replyCoordinates(call.out(), GeoHash.longitude(score), GeoHash.latitude(score));
            }
        }
    }
}

package dev.vedette.store.type.sortedset;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.WorkingMemory;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.state.reply.Replies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One execution of GEOSEARCH, GEORADIUS or a variant: parses the arguments, searches, then returns or stores the
 * matches.
 */
final class GeoSearch {

    /** The argument layout of each command variant. */
    enum Form {
        /** {@code key longitude latitude radius unit}, then options including STORE. */
        RADIUS(1, 6, true),
        /** Like {@link #RADIUS}, without STORE. */
        RADIUS_READONLY(1, 6, false),
        /** {@code key member radius unit}, then options including STORE. */
        RADIUS_BY_MEMBER(1, 5, true),
        /** Like {@link #RADIUS_BY_MEMBER}, without STORE. */
        RADIUS_BY_MEMBER_READONLY(1, 5, false),
        /** {@code key}, then options that give the center and shape. */
        SEARCH(1, 2, false),
        /** {@code destination key}, then options that give the center and shape. */
        SEARCH_STORE(2, 3, false);

        private final int keyArg;
        private final int optionsArg;
        private final boolean takesStore;

        Form(int keyArg, int optionsArg, boolean takesStore) {
            this.keyArg = keyArg;
            this.optionsArg = optionsArg;
            this.takesStore = takesStore;
        }

        private boolean isSearch() {
            return this == SEARCH || this == SEARCH_STORE;
        }

        private boolean isByMember() {
            return this == RADIUS_BY_MEMBER || this == RADIUS_BY_MEMBER_READONLY;
        }
    }

    private static final Comparator<Match> NEAREST_FIRST = Comparator.comparingDouble(Match::meters);

    /** The heap size of a match, with its positions in a growing list and in the sorted copy. */
    private static final long MATCH_BYTES = 72;

    /** A matching member with its position and its distance from the center. */
    private record Match(
            Blob blob, int offset, int length, double score, double longitude, double latitude, double meters) {}

    private final Call call;
    private final Form form;
    private @Nullable SortedSetValue set;

    private boolean fromMember;
    private boolean fromPoint;
    private boolean byRadius;
    private boolean byBox;
    private @Nullable GeoPolygon polygon;
    private double longitude;
    private double latitude;
    private double radius;
    private double width;
    private double height;
    private double metersOfUnit = 1;

    private boolean withDistance;
    private boolean withHash;
    private boolean withCoordinates;
    private boolean any;
    private boolean ascending;
    private boolean descending;
    private long count;
    private int storeArg;
    private boolean storesDistance;

    private GeoSearch(Call call, Form form) {
        this.call = call;
        this.form = form;
    }

    static void run(Call call, Form form) {
        GeoSearch search = new GeoSearch(call, form);
        search.set = call.read(form.keyArg, SortedSetValue.class);
        if (!call.failed()) {
            search.readFixed();
        }
        if (!call.failed()) {
            search.readOptions();
        }
        if (!call.failed()) {
            search.check();
        }
        if (!call.failed()) {
            search.execute();
        }
    }

    // ------------------------------------------------------------------ arguments

    private void readFixed() {
        if (form == Form.SEARCH_STORE) {
            storeArg = 1;
        }
        if (form.isSearch()) {
            return;
        }
        byRadius = true;
        if (!form.isByMember()) {
            readPoint(2);
        } else if (set == null) {
            // The key is missing. The options must still be parsed, because they determine the form of the empty reply.
            return;
        } else {
            readMember(2);
        }
        if (!call.failed()) {
            readRadius(form.optionsArg - 2);
        }
    }

    private void readPoint(int arg) {
        GeoCommands.Point point = GeoCommands.pointArg(call, arg);
        if (point != null) {
            longitude = point.longitude();
            latitude = point.latitude();
        }
    }

    private void readMember(int arg) {
        SortedSetValue places = set;
        if (places == null) {
            return;
        }
        Args args = call.args();
        double score = places.score(args.array(arg), args.offset(arg), args.length(arg));
        if (Double.isNaN(score)) {
            call.fail("ERR could not decode requested zset member");
        } else {
            longitude = GeoHash.longitude(score);
            latitude = GeoHash.latitude(score);
        }
    }

    private void readRadius(int arg) {
        radius = call.doubleArg(arg, "ERR need numeric radius");
        if (!call.failed() && radius < 0) {
            call.fail("ERR radius cannot be negative");
        }
        if (!call.failed()) {
            metersOfUnit = GeoCommands.unitArg(call, arg + 1);
        }
    }

    private void readBox(int arg) {
        width = call.doubleArg(arg, "ERR need numeric width");
        if (!call.failed()) {
            height = call.doubleArg(arg + 1, "ERR need numeric height");
        }
        if (!call.failed() && (height < 0 || width < 0)) {
            call.fail("ERR height or width cannot be negative");
        }
        if (!call.failed()) {
            metersOfUnit = GeoCommands.unitArg(call, arg + 2);
        }
    }

    /** Parses a number of vertices and their coordinates. Returns the number of vertices read. */
    private int readPolygon(int arg) {
        long wanted = call.integerArg(arg, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid number of vertices");
        if (!call.failed() && (wanted < 3 || wanted > (call.argc() - arg - 1) / 2)) {
            call.fail("ERR GEOSEARCH BYPOLYGON must have at least 3 vertices");
        }
        List<GeoCommands.Point> vertices = new ArrayList<>();
        while (vertices.size() < wanted && !call.failed()) {
            GeoCommands.Point vertex = GeoCommands.pointArg(call, arg + 1 + 2 * vertices.size());
            if (vertex != null) {
                vertices.add(vertex);
            }
        }
        polygon = new GeoPolygon(vertices);
        return vertices.size();
    }

    private void readOptions() {
        int arg = form.optionsArg;
        while (arg < call.argc() && !call.failed()) {
            int taken = readFlag(arg);
            if (taken == 0) {
                taken = readValueOption(arg, call.argc() - arg - 1);
            }
            if (taken == 0 && form.isSearch()) {
                taken = readSearchOption(arg, call.argc() - arg - 1);
            }
            if (taken == 0) {
                call.fail(Errors.SYNTAX);
            }
            arg += taken;
        }
    }

    /**
     * Parses an option that takes no value. Returns the number of arguments consumed, or 0 if it is not such an option.
     */
    private int readFlag(int arg) {
        Args args = call.args();
        if (args.is(arg, "withdist")) {
            withDistance = true;
        } else if (args.is(arg, "withhash")) {
            withHash = true;
        } else if (args.is(arg, "withcoord")) {
            withCoordinates = true;
        } else if (args.is(arg, "any")) {
            any = true;
        } else if (args.is(arg, "asc")) {
            ascending = true;
            descending = false;
        } else if (args.is(arg, "desc")) {
            descending = true;
            ascending = false;
        } else if (form == Form.SEARCH_STORE && args.is(arg, "storedist")) {
            storesDistance = true;
        } else {
            return 0;
        }
        return 1;
    }

    /** Parses COUNT, STORE or STOREDIST, given {@code left} remaining arguments. Returns the number consumed, or 0. */
    private int readValueOption(int arg, int left) {
        Args args = call.args();
        if (left >= 1 && args.is(arg, "count")) {
            count = call.integerArg(arg + 1);
            if (!call.failed() && count <= 0) {
                call.fail("ERR COUNT must be > 0");
            }
            return 2;
        }
        boolean distance = args.is(arg, "storedist");
        if (left >= 1 && form.takesStore && (distance || args.is(arg, "store"))) {
            storeArg = arg + 1;
            storesDistance = distance;
            return 2;
        }
        return 0;
    }

    /** Parses an option for the center or shape. Returns the number of arguments consumed, or 0. */
    private int readSearchOption(int arg, int left) {
        Args args = call.args();
        if (left >= 2 && !fromMember && !fromPoint && !byRadius && !byBox && args.is(arg, "bypolygon")) {
            return 2 + 2 * readPolygon(arg + 1);
        } else if (polygon != null) {
            return 0;
        } else if (left >= 1 && !fromPoint && args.is(arg, "frommember")) {
            fromMember = true;
            readMember(arg + 1);
            return 2;
        } else if (left >= 2 && !fromMember && args.is(arg, "fromlonlat")) {
            fromPoint = true;
            readPoint(arg + 1);
            return 3;
        } else if (left >= 2 && !byBox && args.is(arg, "byradius")) {
            byRadius = true;
            readRadius(arg + 1);
            return 3;
        } else if (left >= 3 && !byRadius && args.is(arg, "bybox")) {
            byBox = true;
            readBox(arg + 1);
            return 4;
        }
        return 0;
    }

    private void check() {
        if (storeArg > 0 && (withDistance || withHash || withCoordinates)) {
            call.fail("ERR " + (form == Form.SEARCH_STORE ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
                    + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        } else if (form.isSearch() && polygon == null && !fromMember && !fromPoint) {
            call.fail("ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for "
                    + call.args().text(0));
        } else if (form.isSearch() && polygon == null && !byRadius && !byBox) {
            call.fail("ERR exactly one of BYRADIUS and BYBOX can be specified for "
                    + call.args().text(0));
        } else if (any && count == 0) {
            call.fail("ERR the ANY argument requires COUNT argument");
        }
    }

    // ------------------------------------------------------------------ search

    private void execute() {
        List<Match> places = find();
        if (call.failed()) {
            return;
        }
        boolean some = count > 0 && count < places.size();
        if (ascending || descending || count > 0 && !any) {
            Comparator<Match> order = descending ? NEAREST_FIRST.reversed() : NEAREST_FIRST;
            if (some) {
                Match[] found = places.toArray(Match[]::new);
                PartialSort.sort(found, (int) count, order);
                places = Arrays.asList(found);
            } else {
                places.sort(order);
            }
        }
        if (some) {
            places = places.subList(0, (int) count);
        }
        if (storeArg > 0) {
            store(places);
        } else {
            reply(places);
        }
    }

    private List<Match> find() {
        List<Match> places = new ArrayList<>();
        SortedSetValue source = set;
        if (source == null) {
            return places;
        }
        WorkingMemory memory = new WorkingMemory(call);
        GeoShape.MatchVisitor collector = (member, placeLongitude, placeLatitude, meters) -> {
            places.add(new Match(
                    member.blob(),
                    member.at(),
                    member.length(),
                    member.score(),
                    placeLongitude,
                    placeLatitude,
                    meters));
            return memory.fitsOnHeap(MATCH_BYTES * places.size()) && (!any || places.size() < count);
        };
        if (polygon != null) {
            polygon.search(source, collector);
        } else if (byBox) {
            new GeoShape.Box(longitude, latitude, width * metersOfUnit / 2, height * metersOfUnit / 2)
                    .search(source, collector);
        } else {
            new GeoShape.Circle(longitude, latitude, radius * metersOfUnit).search(source, collector);
        }
        return places;
    }

    // ------------------------------------------------------------------ result

    private void reply(List<Match> places) {
        Replies out = call.out();
        int details = (withDistance ? 1 : 0) + (withHash ? 1 : 0) + (withCoordinates ? 1 : 0);
        out.array(places.size());
        for (Match match : places) {
            if (details > 0) {
                out.array(details + 1);
            }
            out.bulk(match.blob, match.offset, match.length);
            if (withDistance) {
                GeoCommands.replyDistance(out, match.meters / metersOfUnit);
            }
            if (withHash) {
                out.integer((long) match.score);
            }
            if (withCoordinates) {
                GeoCommands.replyCoordinates(out, match.longitude, match.latitude);
            }
        }
    }

    private void store(List<Match> places) {
        ScoredMembers result = new ScoredMembers(call, places.size());
        for (Match match : places) {
            double score = storesDistance ? match.meters / metersOfUnit : match.score;
            result.add(match.blob.toArray(match.offset, match.length), match.length, score);
        }
        if (call.failed()) {
            return;
        }
        Settings limits = call.settings();
        SortedSetValue value = result.toValue(limits.zsetMaxListpackEntries, limits.zsetMaxListpackValue);
        call.storeOrRemove(storeArg, value, NotifyClass.ZSET, form.isSearch() ? "geosearchstore" : "georadiusstore");
        call.addChanges(Math.max(0, places.size() - 1));
        // A replica with another C library would compute other distances.
        if (polygon != null || storesDistance) {
            ResultPropagation.propagate(call, storeArg, value);
        }
        call.out().integer(places.size());
    }
}

package dev.vedette.replication.primary;

import static dev.vedette.wire.rdb.ServerVersion.redis;
import static dev.vedette.wire.rdb.ServerVersion.valkey;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.BundledModule;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.Requirement;
import dev.vedette.wire.rdb.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The write commands and options that Redis 7.0 lacks, with the oldest servers that have them. It includes forms that
 * this server never generates, because a replica forwards its master's stream unchanged.
 */
final class CommandRequirements {

    private static final long REDIS_FIELD_EXPIRY_MAX_MILLIS = (1L << 46) - 1;

    private static final Map<String, Requirement> COMMANDS = Stream.of(
                    since("HEXPIRE HPEXPIRE HEXPIREAT HPEXPIREAT HPERSIST", redis(7, 4), valkey(9, 0)),
                    since("HSETEX HGETEX", redis(8, 0), valkey(9, 0)),
                    since("HGETDEL", redis(8, 0), valkey(9, 1)),
                    since("XDELEX XACKDEL", redis(8, 2), null),
                    since("DELEX", redis(8, 4), null),
                    since("MSETEX", redis(8, 4), valkey(9, 1)),
                    since("XCFGSET XIDMPRECORD", redis(8, 6), null),
                    since("XNACK INCREX", redis(8, 8), null),
                    since("LMOVEM", redis(8, 10), null),
                    since("DELIFEQ", null, valkey(9, 0)))
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(Requirement::subject, requirement -> requirement));

    private static final Set<String> WITH_NEWER_ARGUMENTS = Set.of(
            "SET",
            "COPY",
            "XADD",
            "XTRIM",
            "BITOP",
            "ZUNIONSTORE",
            "ZINTERSTORE",
            "GEOSEARCHSTORE",
            "RESTORE",
            "RESTORE-ASKING",
            "FUNCTION");

    private CommandRequirements() {}

    private static List<Requirement> since(
            String names, @Nullable ServerVersion redis, @Nullable ServerVersion valkey) {
        return Stream.of(names.split(" "))
                .map(name -> new Requirement(name, redis, valkey))
                .toList();
    }

    /** Returns false if every form of the command, named in upper case, works on Redis 7.0. */
    static boolean mayHaveAny(String name) {
        return WITH_NEWER_ARGUMENTS.contains(name)
                || COMMANDS.containsKey(name)
                || BundledModule.ofCommand(name) != null;
    }

    /**
     * Returns the requirements of a command.
     *
     * @param args the name in upper case and the arguments, with one byte per char. Except in FUNCTION, a long argument
     *     may be reduced to its first and last bytes
     */
    static List<Requirement> of(List<String> args) {
        String name = args.getFirst();
        List<Requirement> found = new ArrayList<>(0);
        if (COMMANDS.containsKey(name)) {
            found.add(COMMANDS.get(name));
        }
        BundledModule module = BundledModule.ofCommand(name);
        if (module != null) {
            found.add(module.requirement(name));
        }
        switch (name) {
            case "SET" -> set(args, found);
            case "COPY" -> {
                // The store repeats REPLACE to mark a type that Redis cannot copy.
                if (upper(args, 5).equals("REPLACE") && upper(args, 6).equals("REPLACE")) {
                    found.add(new Requirement("COPY of a large value of this type", null, null));
                }
            }
            case "XADD", "XTRIM" -> streamOptions(args, found);
            case "BITOP" -> {
                if (!Set.of("AND", "OR", "XOR", "NOT").contains(upper(args, 1))) {
                    found.add(new Requirement("BITOP " + upper(args, 1), redis(8, 2), null));
                }
            }
            case "ZUNIONSTORE", "ZINTERSTORE" -> aggregate(args, found);
            case "GEOSEARCHSTORE" -> polygon(args, found);
            case "HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT", "HSETEX", "HGETEX" -> fieldOptions(args, found);
            case "RESTORE", "RESTORE-ASKING" -> found.addAll(DumpPayload.requirements(bytes(args, 3)));
            case "FUNCTION" -> function(args, found);
            default -> {}
        }
        return found;
    }

    private static void set(List<String> args, List<Requirement> found) {
        for (int i = 3; i < args.size() && found.isEmpty(); i++) {
            String option = upper(args, i);
            if (option.startsWith("IF")) {
                found.add(new Requirement("SET " + option, redis(8, 4), option.equals("IFEQ") ? valkey(8, 1) : null));
            }
        }
    }

    private static void streamOptions(List<String> args, List<Requirement> found) {
        int i = 2;
        while (i < args.size()) {
            String option = upper(args, i++);
            switch (option) {
                case "NOMKSTREAM" -> {}
                case "MAXLEN", "MINID" -> i += Set.of("=", "~").contains(upper(args, i)) ? 2 : 1;
                case "LIMIT" -> i++;
                case "KEEPREF", "DELREF", "ACKED" ->
                    found.add(new Requirement(args.getFirst() + " " + option, redis(8, 2), null));
                case "IDMP", "IDMPAUTO" -> {
                    found.add(new Requirement("XADD " + option, redis(8, 6), null));
                    i += option.equals("IDMP") ? 2 : 1;
                }
                default -> i = args.size(); // the entry ID
            }
        }
    }

    private static void aggregate(List<String> args, List<Requirement> found) {
        for (int i = 3 + Math.clamp(number(args, 2), 0, args.size()); i < args.size(); i++) {
            if (upper(args, i).equals("COUNT")) {
                found.add(new Requirement(args.getFirst() + " AGGREGATE COUNT", redis(8, 8), null));
            }
        }
    }

    private static void polygon(List<String> args, List<Requirement> found) {
        for (int i = 3; i < args.size(); i += upper(args, i).equals("FROMMEMBER") ? 2 : 1) {
            if (upper(args, i).equals("BYPOLYGON")) {
                found.add(new Requirement("GEOSEARCHSTORE BYPOLYGON", null, valkey(9, 0)));
            }
        }
    }

    private static void fieldOptions(List<String> args, List<Requirement> found) {
        String name = args.getFirst();
        int conditions = 0;
        int i = 2;
        for (; i < args.size() && !upper(args, i).equals("FIELDS"); i++) {
            conditions += Set.of("NX", "XX", "GT", "LT").contains(upper(args, i)) ? 1 : 0;
            if (number(args, i) > REDIS_FIELD_EXPIRY_MAX_MILLIS) {
                found.add(new Requirement(name + " with a time after the year 4199", null, valkey(9, 0)));
            }
        }
        if (conditions > (name.equals("HSETEX") ? 0 : 1)) {
            found.add(new Requirement(name + " with these conditions", null, valkey(9, 0)));
        }
        long fieldArguments = number(args, i + 1) * (name.equals("HSETEX") ? 2 : 1);
        if (i + 2 + fieldArguments < args.size()) {
            found.add(new Requirement(name + " with options after FIELDS", redis(8, 8), null));
        }
    }

    private static void function(List<String> args, List<Requirement> found) {
        if (upper(args, 1).equals("RESTORE")) {
            found.addAll(DumpPayload.requirements(bytes(args, 2)));
        } else if (upper(args, 1).equals("LOAD")) {
            DataFeature.ofLibrary(bytes(args, args.size() - 1)).forEach(feature -> found.add(feature.requirement()));
        }
    }

    private static String upper(List<String> args, int index) {
        return index < args.size() ? args.get(index).toUpperCase(Locale.ROOT) : "";
    }

    private static byte[] bytes(List<String> args, int index) {
        return ByteText.bytes(index < args.size() ? args.get(index) : "");
    }

    /** Returns 0 for a missing or non-numeric argument. */
    private static long number(List<String> args, int index) {
        String text = upper(args, index);
        try {
            return text.isEmpty() || !Character.isDigit(text.charAt(0)) ? 0 : Long.parseLong(text);
        } catch (NumberFormatException notANumber) {
            return 0;
        }
    }
}

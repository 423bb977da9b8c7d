package dev.vedette.config;

import dev.vedette.config.ParsedValue.Accepted;
import dev.vedette.config.ParsedValue.Refused;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Syntaxes for directives whose value is more complex than a single word or number. */
public sealed interface CompoundSyntax extends Syntax {

    /** {@code save seconds changes ...}; the value is a list of {@link Point}. */
    record SavePoints() implements CompoundSyntax {

        /** One save rule. */
        public record Point(long seconds, int changes) {}

        @Override
        public ParsedValue read(List<String> words, Object current) {
            if (words.size() == 1 && words.getFirst().isEmpty()) {
                return new Accepted(List.of());
            }
            List<Point> points = new ArrayList<>();
            for (int i = 0; i + 1 < words.size(); i += 2) {
                Long seconds = wholeNumber(words.get(i));
                Long changes = wholeNumber(words.get(i + 1));
                if (seconds == null || changes == null || seconds < 1 || changes < 0) {
                    return new Refused("Invalid save parameters");
                }
                points.add(new Point(seconds, (int) Math.min(changes, Integer.MAX_VALUE)));
            }
            return words.size() % 2 != 0 ? new Refused("Invalid save parameters") : new Accepted(List.copyOf(points));
        }

        @Override
        public String show(Object value) {
            List<String> shown = new ArrayList<>();
            for (Point point : points(value)) {
                shown.add(point.seconds() + " " + point.changes());
            }
            return String.join(" ", shown);
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            List<RewriteLine> lines = new ArrayList<>();
            for (Point point : points(value)) {
                lines.add(new RewriteLine(name + " " + point.seconds() + " " + point.changes(), true));
            }
            return lines.isEmpty() ? List.of(new RewriteLine(name + " \"\"", true)) : lines;
        }

        @Override
        public List<String> override(String name, Object value, Object defaultValue) {
            // Save lines are cumulative, so start with an empty one to clear the earlier save points.
            List<String> lines = new ArrayList<>(List.of(name + " \"\""));
            points(value).forEach(point -> lines.add(name + " " + point.seconds() + " " + point.changes()));
            return lines;
        }

        @SuppressWarnings("unchecked")
        public static List<Point> points(Object value) {
            return (List<Point>) value;
        }
    }

    /** {@code client-output-buffer-limit class hard soft seconds ...}; the value is {@link Limits}. */
    record OutputBufferLimits() implements CompoundSyntax {

        /** The limits of one client class. */
        public record Limit(long hardBytes, long softBytes, int softSeconds) {}

        /** The limits of the three client classes. */
        public record Limits(Limit normal, Limit replica, Limit pubsub) {}

        public static final Limits DEFAULT = new Limits(
                new Limit(0, 0, 0), new Limit(256L << 20, 64L << 20, 60), new Limit(32L << 20, 8L << 20, 60));

        @Override
        public ParsedValue read(List<String> words, Object current) {
            if (words.size() % 4 != 0) {
                return new Refused("Wrong number of arguments in buffer limit configuration.");
            }
            Limits limits = (Limits) current;
            for (int i = 0; i < words.size(); i += 4) {
                String type = ByteText.lower(words.get(i));
                if (!List.of("normal", "slave", "replica", "pubsub").contains(type)) {
                    return new Refused("Invalid client class specified in buffer limit configuration.");
                }
                Long hard = PlainSyntax.Numeric.memory(words.get(i + 1));
                Long soft = PlainSyntax.Numeric.memory(words.get(i + 2));
                Long seconds = wholeNumber(words.get(i + 3));
                if (hard == null || soft == null || seconds == null || seconds < 0 || seconds > Integer.MAX_VALUE) {
                    return new Refused("Error in hard, soft or soft_seconds setting in buffer limit configuration.");
                }
                Limit limit = new Limit(hard, soft, seconds.intValue());
                limits = switch (type) {
                    case "normal" -> new Limits(limit, limits.replica(), limits.pubsub());
                    case "pubsub" -> new Limits(limits.normal(), limits.replica(), limit);
                    default -> new Limits(limits.normal(), limit, limits.pubsub());
                };
            }
            return new Accepted(limits);
        }

        @Override
        public String show(Object value) {
            Limits limits = (Limits) value;
            return "normal " + show(limits.normal()) + " slave " + show(limits.replica()) + " pubsub "
                    + show(limits.pubsub());
        }

        private static String show(Limit limit) {
            return Long.toUnsignedString(limit.hardBytes()) + " " + Long.toUnsignedString(limit.softBytes()) + " "
                    + limit.softSeconds();
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            Limits limits = (Limits) value;
            Limits defaults = (Limits) defaultValue;
            return List.of(
                    line(name + " normal ", limits.normal(), defaults.normal()),
                    line(name + " replica ", limits.replica(), defaults.replica()),
                    line(name + " pubsub ", limits.pubsub(), defaults.pubsub()));
        }

        private static RewriteLine line(String start, Limit limit, Limit defaultLimit) {
            // Compare the text: linking a record's equals() would stall the first CONFIG REWRITE, during a failover.
            return new RewriteLine(start + text(limit), !text(limit).equals(text(defaultLimit)));
        }

        private static String text(Limit limit) {
            return PlainSyntax.Numeric.bytesWithUnit(limit.hardBytes()) + " "
                    + PlainSyntax.Numeric.bytesWithUnit(limit.softBytes()) + " " + limit.softSeconds();
        }
    }

    /** {@code oom-score-adj-values master replica child}; the value is a list of three Integers. */
    record OomScores() implements CompoundSyntax {
        @Override
        public ParsedValue read(List<String> words, Object current) {
            if (words.size() != 3) {
                return new Refused("wrong number of arguments");
            }
            List<Integer> scores = new ArrayList<>();
            for (String word : words) {
                Long score = wholeNumber(word);
                if (score == null || score < -2000 || score > 2000) {
                    return new Refused("Invalid oom-score-adj-values, elements must be between -2000 and 2000.");
                }
                scores.add(score.intValue());
            }
            return new Accepted(List.copyOf(scores));
        }

        @Override
        public String show(Object value) {
            return words(value);
        }
    }

    /**
     * {@code notify-keyspace-events}; the value is a string of event classes in the order that CONFIG GET uses. Combined
     * with {@code A}, the classes {@code n}, {@code o} and {@code c} take effect, but as in Redis, CONFIG GET omits them.
     */
    record KeyspaceEvents() implements CompoundSyntax {

        /** The classes that {@code A} expands to, in display order. It also includes {@code a}, which never occurs here. */
        private static final String ALL = "g$lshzxetd";

        private static final String NOT_IN_ALL = "noc";
        private static final String LAST = "KEmSTIV";

        @Override
        public ParsedValue read(List<String> words, Object current) {
            if (words.size() != 1) {
                return new Refused("wrong number of arguments");
            }
            String classes = words.getFirst().replace("A", ALL);
            if (!pick(classes, ALL + "a" + NOT_IN_ALL + LAST).equals(classes)) {
                return new Refused("Invalid event class character. Use 'Ag$lshzxeKEtmdnocaSTIV'.");
            }
            String types = pick(ALL, classes).equals(ALL) ? "A" : pick(ALL + "a", classes);
            return new Accepted(types + pick(NOT_IN_ALL + LAST, classes));
        }

        private static String pick(String candidates, String from) {
            StringBuilder picked = new StringBuilder();
            for (int i = 0; i < candidates.length(); i++) {
                if (from.indexOf(candidates.charAt(i)) >= 0) {
                    picked.append(candidates.charAt(i));
                }
            }
            return picked.toString();
        }

        @Override
        public String show(Object value) {
            String classes = (String) value;
            return classes.startsWith("A") ? "A" + pick(LAST, classes) : classes;
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            return List.of(new RewriteLine(name + " " + Quoting.quote((String) value), !((String) value).isEmpty()));
        }
    }

    /** {@code bind address ...}; the value is a list of Strings. */
    record BindAddresses() implements CompoundSyntax {
        private static final int MAX_ADDRESSES = 16;

        @Override
        public ParsedValue read(List<String> words, Object current) {
            if (words.size() > MAX_ADDRESSES) {
                return new Refused("Too many bind addresses specified.");
            }
            boolean none = words.size() == 1 && words.getFirst().isEmpty();
            return new Accepted(none ? List.of() : List.copyOf(words));
        }

        @Override
        public String show(Object value) {
            return words(value);
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            if (value.equals(defaultValue)) {
                return List.of();
            }
            String addresses = String.join(
                    " ",
                    ((List<?>) value)
                            .stream().map(each -> Quoting.word((String) each)).toList());
            return List.of(new RewriteLine(name + " " + (addresses.isEmpty() ? "\"\"" : addresses), true));
        }
    }

    /** {@code replicaof host port} or {@code no one}; the value is a {@link Master}. */
    record ReplicaOf() implements CompoundSyntax {

        /** The configured master. The host is null if this node is a master itself. */
        public record Master(@Nullable String host, int port) {}

        public static final Master NONE = new Master(null, 0);

        @Override
        public ParsedValue read(List<String> words, Object current) {
            if (words.size() != 2) {
                return new Refused("wrong number of arguments");
            }
            if (words.getFirst().equalsIgnoreCase("no") && words.getLast().equalsIgnoreCase("one")) {
                return new Accepted(NONE);
            }
            Long port = wholeNumber(words.getLast());
            if (port == null || port < 0 || port > 65535) {
                return new Refused("Invalid master port");
            }
            return new Accepted(new Master(words.getFirst(), port.intValue()));
        }

        @Override
        public String show(Object value) {
            Master master = (Master) value;
            return master.host() == null ? "" : master.host() + " " + master.port();
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            Master master = (Master) value;
            String host = master.host();
            return host == null
                    ? List.of()
                    : List.of(new RewriteLine(name + " " + Quoting.word(host) + " " + master.port(), true));
        }

        @Override
        public List<String> override(String name, Object value, Object defaultValue) {
            return value.equals(NONE)
                    ? List.of(name + " no one")
                    : CompoundSyntax.super.override(name, value, defaultValue);
        }
    }

    /** {@code latency-tracking-info-percentiles p ...}; the value is a list of Doubles. */
    record Percentiles() implements CompoundSyntax {
        @Override
        public ParsedValue read(List<String> words, Object current) {
            List<Double> percentiles = new ArrayList<>();
            if (words.size() == 1 && words.getFirst().isEmpty()) {
                return new Accepted(List.of());
            }
            for (String word : words) {
                double percentile;
                try {
                    percentile = Double.parseDouble(word);
                } catch (NumberFormatException notANumber) {
                    return new Refused("Invalid latency-tracking-info-percentiles parameters");
                }
                if (!word.equals(word.trim()) || Double.isNaN(percentile)) {
                    return new Refused("Invalid latency-tracking-info-percentiles parameters");
                }
                if (percentile > 100.0 || percentile < 0.0) {
                    return new Refused("latency-tracking-info-percentiles parameters should sit between [0.0,100.0]");
                }
                percentiles.add(percentile);
            }
            return new Accepted(List.copyOf(percentiles));
        }

        @Override
        public String show(Object value) {
            List<String> shown = new ArrayList<>();
            for (Object percentile : (List<?>) value) {
                shown.add(sixDecimals((Double) percentile));
            }
            return String.join(" ", shown);
        }

        /** Formats a number from 0 to 100 with at most six decimals, rounded half to even, and no trailing zeros. */
        private static String sixDecimals(double number) {
            // Not BigDecimal, whose class initializer would delay the CONFIG REWRITE of a
            // failover.
            long below = (long) (number * 1e6);
            double aboveHalf = Math.fma(number, 1e6, -(below + 0.5)); // has the sign of the exact difference
            long millionths = below + (aboveHalf == 0 ? below % 2 : aboveHalf > 0 ? 1 : 0);
            String decimals = Long.toString(1_000_000 + millionths % 1_000_000).substring(1);
            return (millionths / 1_000_000 + "." + decimals).replaceFirst("\\.?0*$", "");
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            String shown = show(value);
            return List.of(new RewriteLine(name + " " + (shown.isEmpty() ? "\"\"" : shown), true));
        }
    }

    /**
     * {@code dir}: the base directory for all relative paths. The value is an absolute {@link Path} that exists. Java
     * cannot change its working directory, so paths are resolved against this value instead.
     */
    record Directory() implements CompoundSyntax {
        @Override
        public ParsedValue read(List<String> words, Object current) {
            if (words.size() != 1) {
                return new Refused("wrong number of arguments");
            }
            if (!BytePath.isValid(words.getFirst())) {
                return new Refused("Invalid argument");
            }
            Path wanted = BytePath.resolve((Path) current, words.getFirst()).normalize();
            if (!Files.exists(wanted)) {
                return new Refused("No such file or directory");
            }
            if (!Files.isDirectory(wanted)) {
                return new Refused("Not a directory");
            }
            if (!Files.isExecutable(wanted)) {
                return new Refused("Permission denied");
            }
            try {
                return new Accepted(wanted.toRealPath());
            } catch (IOException vanished) {
                return new Refused(ConfigurationFile.reason(vanished));
            }
        }

        @Override
        public String show(Object value) {
            return BytePath.text((Path) value);
        }

        @Override
        public List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
            return List.of(new RewriteLine(name + " " + Quoting.quote(show(value)), true));
        }
    }

    private static String words(Object value) {
        List<String> words = new ArrayList<>();
        for (Object word : (List<?>) value) {
            words.add(word.toString());
        }
        return String.join(" ", words);
    }

    /**
     * Parses a whole word as a decimal number, like strtoll. Returns 0 for an empty word and null for an invalid one.
     */
    private static @Nullable Long wholeNumber(String word) {
        if (word.isEmpty()) {
            return 0L;
        }
        return PlainSyntax.Numeric.fitting(word.stripLeading(), 10);
    }
}

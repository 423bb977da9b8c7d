package dev.vedette.timeseries.command;

import dev.vedette.commands.Args;
import dev.vedette.syntax.Doubles;

/**
 * The arguments after a command's fixed ones. As in Redis, a keyword may be anywhere, and unknown arguments are ignored. Clients rely on
 * both: redis-py sends IGNORE after the labels, and Grafana sends a stray number.
 */
record Options(Args args, int first) {

    /** Returns the position of a lower-case keyword, or -1. */
    int find(String keyword) {
        for (int i = first; i < args.count(); i++) {
            if (args.is(i, keyword)) {
                return i;
            }
            // The next argument may look like a keyword, as the aggregator COUNT does.
            if (args.is(i, "aggregation") || args.is(i, "reduce") || args.is(i, "groupby")) {
                i++;
            }
        }
        return -1;
    }

    boolean has(String keyword) {
        return find(keyword) >= 0;
    }

    String text(int at) {
        if (at >= args.count()) {
            throw Refusal.arity(args);
        }
        return args.latin(at);
    }

    boolean isTimestamp(int at) {
        return at < args.count() && args.isInteger(at) && args.integer(at) >= 0;
    }

    long integer(int at, String error) {
        if (at >= args.count() || !args.isInteger(at)) {
            throw Refusal.of(error);
        }
        return args.integer(at);
    }

    long timestamp(int at, String error) {
        if (!isTimestamp(at)) {
            throw Refusal.of(error);
        }
        return args.integer(at);
    }

    /** Parses a double, which may be infinite but not NaN. */
    double number(int at, String error) {
        double number =
                at < args.count() ? Doubles.parse(args.array(at), args.offset(at), args.length(at)) : Double.NaN;
        if (Double.isNaN(number)) {
            throw Refusal.of(error);
        }
        return number;
    }
}

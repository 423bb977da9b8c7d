package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/** The commands that modify numbers, strings and booleans. */
final class ScalarHandlers {

    private ScalarHandlers() {}

    static void increment(JsonCall json) {
        calculate(json, Arithmetic.ADD);
    }

    static void multiply(JsonCall json) {
        calculate(json, Arithmetic.MULTIPLY);
    }

    static void power(JsonCall json) {
        calculate(json, Arithmetic.POWER);
    }

    private static void calculate(JsonCall json, Arithmetic arithmetic) {
        Path path = json.path(2);
        Node operand = json.operand(3);
        if (operand.kind() != Kind.NUMBER) {
            throw new Refusal("ERR bad input number");
        }
        Update<Node> update = new Update<>(json, path, Kind.NUMBER, (value, match) -> {
            boolean inArray = match.parent != null && match.parent.node.kind() == Kind.ARRAY;
            Node result = arithmetic.apply(value, operand, inArray, json.call.fromMaster());
            return new Update.Outcome<>(result, result);
        });
        propagateIfUnsigned(json, update, operand);
        if (json.out.protocol() == 3) {
            json.replyEach(update.results, json::replyNumber);
        } else if (path.legacy()) {
            update.reply(json::replyText);
        } else {
            TextBuffer array = new TextBuffer(32);
            array.add('[');
            for (Node result : update.results) {
                (result == null ? Packed.NULL : result).writeTo(array);
                array.add(',');
            }
            array.close(false);
            json.replyText(array.toPacked());
        }
    }

    private static boolean isUnsigned(@Nullable Node value) {
        return value != null && !Numbers.isInteger(value) && Numbers.isAnyInteger(value);
    }

    /** Servers differ in their arithmetic on unsigned integers, so replicas and the AOF get its results. */
    private static void propagateIfUnsigned(JsonCall json, Update<Node> update, Node operand) {
        boolean unsigned = isUnsigned(operand);
        for (int i = 0; i < update.results.size(); i++) {
            unsigned |= isUnsigned(update.matches.get(i).node) || isUnsigned(update.results.get(i));
        }
        for (int i = 0; unsigned && i < update.results.size(); i++) {
            Node result = update.results.get(i);
            if (result != null) {
                json.propagateSet(update.matches.get(i).path().getBytes(UTF_8), result);
            }
        }
    }

    static void toggle(JsonCall json) {
        Path path = json.lastPath(2);
        Update<Boolean> update = new Update<>(json, path, Kind.BOOLEAN, (value, match) -> {
            boolean result = value.flatten().sameText(Packed.FALSE);
            return new Update.Outcome<>(result ? Packed.TRUE : Packed.FALSE, result);
        });
        update.reply(result -> {
            if (path.legacy()) {
                json.out.bulk(result.toString());
            } else {
                json.out.integer(result ? 1 : 0);
            }
        });
    }

    static void appendString(JsonCall json) {
        json.requireAtMost(4);
        Path path = json.args.count() == 4 ? json.path(2) : Path.LEGACY_ROOT;
        Node suffix = json.operand(json.args.count() - 1);
        if (suffix.kind() != Kind.STRING) {
            throw ReadHandlers.wrongKind("string", suffix);
        }
        Update<Long> update = new Update<>(json, path, Kind.STRING, (value, match) -> {
            LongString.Builder joined = new LongString.Builder(value, json.draft());
            joined.add(suffix);
            Node result = joined.finish();
            return new Update.Outcome<>(result, Strings.contentBytes(result));
        });
        update.reply(json.out::integer);
    }
}

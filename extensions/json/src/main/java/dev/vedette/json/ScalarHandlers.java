package dev.vedette.json;

/** The commands that modify numbers, strings and booleans. */
final class ScalarHandlers {

    private enum Arithmetic {
        ADD,
        MULTIPLY,
        POWER
    }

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
        Node operand = json.json(3).node();
        if (operand.kind() != Kind.NUMBER) {
            throw new Refusal("ERR bad input number");
        }
        Update<Node> update = new Update<>(json, path, Kind.NUMBER, (value, depth) -> {
            Node result = calculate(arithmetic, value, operand, json.call.fromMaster());
            return new Update.Outcome<>(result, result);
        });
        if (json.out.protocol() == 3) {
            json.replyEach(update.results, json::replyNumber);
        } else if (path.legacy()) {
            update.reply(json::replyText);
        } else {
            ContainerBuilder array = new ContainerBuilder(Packed.EMPTY_ARRAY);
            for (Node result : update.results) {
                array.add(null, result == null ? Packed.NULL : result);
            }
            json.replyText(array.finish());
        }
    }

    private static Node calculate(Arithmetic arithmetic, Node a, Node b, boolean replayed) {
        if (Numbers.isInteger(a)
                && Numbers.isInteger(b)
                && (arithmetic != Arithmetic.POWER || Numbers.toLong(b) >= 0)) {
            long x = Numbers.toLong(a);
            long y = Numbers.toLong(b);
            try {
                return Numbers.of(
                        switch (arithmetic) {
                            case ADD -> Math.addExact(x, y);
                            case MULTIPLY -> Math.multiplyExact(x, y);
                            // Above 64, only the exponent's parity matters: any base but 0, 1 and -1 overflows.
                            case POWER -> Math.powExact(x, (int) (y > 64 ? 64 + y % 2 : y));
                        });
            } catch (ArithmeticException overflow) {
                // A master of another product has accepted the command, so continue with doubles.
                if (!replayed) {
                    throw new Refusal("ERR numeric overflow");
                }
            }
        }
        double x = Numbers.toDouble(a);
        double y = Numbers.toDouble(b);
        double result = switch (arithmetic) {
            case ADD -> x + y;
            case MULTIPLY -> x * y;
            // Unlike Math.pow, this has the same result on every replica.
            case POWER -> StrictMath.pow(x, y);
        };
        if (!Double.isFinite(result)) {
            throw new Refusal("ERR result is not a number");
        }
        return Numbers.of(result);
    }

    static void toggle(JsonCall json) {
        Path path = json.lastPath(2);
        Update<Boolean> update = new Update<>(json, path, Kind.BOOLEAN, (value, depth) -> {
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
        Node suffix = json.json(json.args.count() - 1).node();
        if (suffix.kind() != Kind.STRING) {
            throw ReadHandlers.wrongKind("string", suffix);
        }
        Update<Integer> update = new Update<>(json, path, Kind.STRING, (value, depth) -> {
            json.budget.reserve(value.textLength() + suffix.textLength());
            Node result = Strings.concat(value, suffix);
            return new Update.Outcome<>(result, Strings.unquote(result).length);
        });
        update.reply(json.out::integer);
    }
}

package dev.vedette.array;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.Decimals;

/** The argument parsing and key access that the handlers share. A method that fails the call returns a value that must not be used. */
final class ArrayCalls {

    private static final String INVALID_INDEX = "ERR invalid array index";

    private ArrayCalls() {}

    static long index(ModuleCall call, int arg) {
        long index = position(call, arg);
        if (index == ArrayValue.INDEX_MAX + 1) {
            failOnce(call, INVALID_INDEX);
        }
        return index;
    }

    /** Like {@link #index}, and also accepts the position after the highest index. */
    static long position(ModuleCall call, int arg) {
        Args args = call.args();
        try {
            long position = args.isInteger(arg)
                    ? args.integer(arg)
                    : Decimals.parseUnsigned(args.latin(arg).stripLeading());
            if (position >= 0 || !args.latin(arg).contains("-")) {
                return position;
            }
        } catch (NumberFormatException _) {
            // reported below
        }
        failOnce(call, INVALID_INDEX);
        return 0;
    }

    /** Parses every {@code step}th argument after the key. */
    static long[] indexes(ModuleCall call, int step) {
        long[] indexes = new long[(call.argc() - 2) / step];
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] = index(call, 2 + i * step);
        }
        return indexes;
    }

    static long limit(ModuleCall call, int arg) {
        long limit = call.integerArg(arg, Errors.NOT_AN_INTEGER);
        if (limit <= 0) {
            failOnce(call, "ERR LIMIT must be positive");
        }
        return limit;
    }

    static void failOnce(ModuleCall call, String error) {
        if (!call.failed()) {
            call.fail(error);
        }
    }

    static void failArity(ModuleCall call) {
        failOnce(call, Errors.arity(call.commandName()));
    }

    /** Returns an empty array for a missing key. Looks nothing up if the call has failed. */
    static ArrayValue read(ModuleCall call) {
        ArrayValue array = call.failed() ? null : call.read(1, ArrayValue.class);
        return array == null ? new ArrayValue() : array;
    }

    /** Like {@link #read}, for a change that ends with {@link #store}. */
    static ArrayValue write(ModuleCall call) {
        ArrayValue array = call.failed() ? null : call.write(1, ArrayValue.class);
        return array == null ? new ArrayValue() : array;
    }

    /** Reports a change, and creates or deletes the key if the array was or has become empty. */
    static void store(ModuleCall call, ArrayValue array, long sizeBefore) {
        if (sizeBefore == 0) {
            call.put(1, array);
        } else if (array.size() == 0) {
            call.remove(1);
        }
        call.modified(1, NotifyClass.ARRAY, call.commandName());
        if (array.size() == 0) {
            call.modified(1, NotifyClass.GENERIC, "del");
        }
    }

    static void replyAt(ReplyWriter out, ArrayValue array, long index) {
        Cursor element = array.at(index);
        if (element == null) {
            out.nil();
        } else {
            element.reply(out);
        }
    }
}

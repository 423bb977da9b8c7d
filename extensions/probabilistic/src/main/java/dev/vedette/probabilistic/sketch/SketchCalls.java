package dev.vedette.probabilistic.sketch;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Steps that the handlers of the probabilistic types share. The key is always argument 1. */
public final class SketchCalls {

    private SketchCalls() {}

    /** Returns the value of a lookup. If that is null, the call has failed: with WRONGTYPE, or with {@code missing}. */
    public static <V extends Value> @Nullable V required(ModuleCall call, @Nullable V value, String missing) {
        if (value == null && !call.failed()) {
            call.fail(missing);
        }
        return value;
    }

    /** Returns whether the key is missing. Otherwise fails the call: with WRONGTYPE, or with {@code exists}. */
    public static boolean isAbsent(ModuleCall call, Class<? extends Value> type, String exists) {
        if (call.ofType(call.peek(1), type) != null) {
            call.fail(exists);
        }
        return !call.failed();
    }

    /** Returns the key's value for reading, or null if the key is missing or has another type. */
    public static <V extends Value> @Nullable V readIfType(ModuleCall call, Class<V> type) {
        Value value = call.valueOf(call.lookup(1));
        return type.isInstance(value) ? type.cast(value) : null;
    }

    public static void failArity(ModuleCall call) {
        call.fail(Errors.arity(call.commandName()));
    }

    /** Reports a change of the key. The keyspace event has the name of the command. */
    public static void modified(ModuleCall call) {
        call.modified(1, NotifyClass.MODULE, call.commandName());
    }

    /** Stores a new value, reports the change and replies OK. */
    public static void store(ModuleCall call, Value value) {
        call.put(1, value);
        commit(call);
    }

    /** Like {@link #store}, for a key that may exist. A Redis replica refuses to replace a filter, so it receives a DEL first. */
    public static void replace(ModuleCall call, Value value) {
        boolean exists = call.peek(1) != null;
        store(call, value);
        if (exists) {
            call.propagate(ByteText.bytes("DEL"), call.args().bytes(1));
            call.propagateFirstArgs(call.argc());
        }
    }

    /** Reports a change of the key and replies OK. */
    public static void commit(ModuleCall call) {
        modified(call);
        call.out().ok();
    }

    /** Writes one entry of an INFO map. */
    public static void field(ReplyWriter out, String name, long value) {
        out.simple(name);
        out.integer(value);
    }

    /** Propagates a command for the key instead of the original one. {@code arguments} are separated by spaces. */
    public static void propagate(ModuleCall call, String name, String arguments) {
        List<String> words =
                new ArrayList<>(List.of(name, ByteText.of(call.args().bytes(1))));
        words.addAll(List.of(arguments.split(" ", -1)));
        call.propagate(ByteText.bytes(words));
    }
}

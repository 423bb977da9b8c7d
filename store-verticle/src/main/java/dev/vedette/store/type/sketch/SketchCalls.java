package dev.vedette.store.type.sketch;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Propagation;
import dev.vedette.store.state.session.Replies;
import dev.vedette.syntax.ByteText;
import org.jspecify.annotations.Nullable;

/** Steps that the handlers of the probabilistic types share. The key is always argument 1. */
public final class SketchCalls {

    private SketchCalls() {}

    /** Returns the value of a lookup. If that is null, the call has failed: with WRONGTYPE, or with {@code missing}. */
    public static <V extends Value> @Nullable V required(Call call, @Nullable V value, String missing) {
        if (value == null && !call.failed()) {
            call.fail(missing);
        }
        return value;
    }

    /** Returns whether the key is missing. Otherwise fails the call: with WRONGTYPE, or with {@code exists}. */
    public static boolean isAbsent(Call call, Class<? extends Value> type, String exists) {
        if (call.ofType(call.peek(1), type) != null) {
            call.fail(exists);
        }
        return !call.failed();
    }

    /** Returns the key's value for reading, or null if the key is missing or has another type. */
    public static <V extends Value> @Nullable V readIfType(Call call, Class<V> type) {
        Object entry = call.lookup(1);
        Value value = entry == null ? null : Entries.value(entry);
        return type.isInstance(value) ? type.cast(value) : null;
    }

    public static void failArity(Call call) {
        call.fail(Errors.arity(call.command().fullName()));
    }

    /** Reports a change of the key. The keyspace event has the name of the command. */
    public static void modified(Call call) {
        call.modified(1, NotifyClass.MODULE, call.command().name());
    }

    /** Stores a new value, reports the change and replies OK. */
    public static void store(Call call, Value value) {
        call.put(1, value);
        modified(call);
        call.out().ok();
    }

    /** Writes one entry of an INFO map. */
    public static void field(Replies out, String name, long value) {
        out.simple(name);
        out.integer(value);
    }

    /** Propagates a command for the key instead of the original one. {@code arguments} are separated by spaces. */
    public static void propagate(Call call, String name, String arguments) {
        String[] words = arguments.split(" ", -1);
        Propagation propagation = call.propagation();
        propagation.begin(2 + words.length);
        propagation.arg(ByteText.bytes(name));
        propagation.copyArg(1);
        for (String word : words) {
            propagation.arg(ByteText.bytes(word));
        }
    }

    /** Propagates the original command without its arguments from index {@code end}. */
    public static void propagateUpTo(Call call, int end) {
        call.propagation().begin(end);
        for (int arg = 0; arg < end; arg++) {
            call.propagation().copyArg(arg);
        }
    }
}

package dev.vedette.store.type.stream;

import dev.vedette.commands.Args;
import org.jspecify.annotations.Nullable;

/** Determines how deleting a stream entry treats the consumer groups that still refer to it. */
enum ReferencePolicy {
    /** Deletes the entry and leaves its ID in the pending entries lists. */
    KEEPREF,
    /** Deletes the entry and removes its ID from all pending entries lists. */
    DELREF,
    /** Deletes the entry only if every group has read and acknowledged it. */
    ACKED;

    /** Returns the policy that the argument names, or null. */
    static @Nullable ReferencePolicy of(Args args, int arg) {
        if (args.is(arg, "keepref")) {
            return KEEPREF;
        } else if (args.is(arg, "delref")) {
            return DELREF;
        }
        return args.is(arg, "acked") ? ACKED : null;
    }
}

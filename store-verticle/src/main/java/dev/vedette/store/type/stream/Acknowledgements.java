package dev.vedette.store.type.stream;

import dev.vedette.store.command.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Removes IDs from the pending entries lists of the stream at argument 1, and propagates the removals as XACK. */
final class Acknowledgements {

    private static final byte[] XACK = EntryReplies.word("XACK");

    private final Map<StreamGroup, List<StreamId>> removed = new LinkedHashMap<>();
    private int count;

    /** Returns whether a group has yet to read or to acknowledge the ID. */
    static boolean isAwaited(StreamValue stream, StreamId id) {
        for (StreamGroup group : stream.groups()) {
            if (group.lastId().compareTo(id) < 0 || group.findPending(id) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Acknowledges the ID in one group. Returns false if it is not pending there. */
    boolean add(StreamGroup group, StreamId id) {
        long position = group.findPending(id);
        if (position < 0) {
            return false;
        }
        group.removePending(position);
        removed.computeIfAbsent(group, first -> new ArrayList<>()).add(id);
        count++;
        return true;
    }

    /** Acknowledges the ID in every group. */
    void addAll(StreamValue stream, StreamId id) {
        for (StreamGroup group : stream.groups()) {
            add(group, id);
        }
    }

    /** Returns the number of pending entries removed. */
    int count() {
        return count;
    }

    void propagate(Call call) {
        removed.forEach((group, ids) -> EntryReplies.propagate(call, ids, XACK, call.bytes(1), group.name()));
    }
}

package dev.vedette.store.state.disk;

import dev.vedette.store.state.change.ChangeStream;

/**
 * A point in the change stream.
 *
 * @param offset the replication offset
 * @param sequence see {@link ChangeStream#sequence}
 */
public record StreamMark(long offset, long sequence) {

    public static final StreamMark NONE = new StreamMark(0, 0);

    public static StreamMark endOf(ChangeStream changes) {
        return new StreamMark(changes.offset(), changes.sequence());
    }
}

package dev.vedette.tools.compare;

import dev.vedette.tools.command.ToolException;

/** Describes the writes that continue during a {@link Comparison}. */
@FunctionalInterface
public interface Traffic {

    /** For a source that cannot change, such as a file. */
    Traffic NONE = () -> true;

    /** Gives the target time to apply the source's writes so far. Returns true if there were none since the previous call. */
    boolean awaitCopy() throws ToolException;

    /** Returns true if the target is a replica, so that its expiry times are exact and {@link #awaitCopy} is reliable. */
    default boolean isReplicated() {
        return false;
    }

    /** Returns how many consecutive samples of a busy key may match its copy. With 0, such a key is not compared. */
    default int sampleWindow() {
        return 0;
    }

    /** Returns true if the key has changed again, and a later comparison will cover it. */
    default boolean defers(String key) {
        return false;
    }

    /** Runs after each batch of a scan, while both sides are idle. */
    default void afterBatch() throws ToolException {}
}

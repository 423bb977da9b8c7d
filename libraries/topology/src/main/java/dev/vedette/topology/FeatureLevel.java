package dev.vedette.topology;

/**
 * The versions of the map's rules. Every voter evaluates the whole log, so the outcome of a change at a released level must
 * never be altered. A new change or a corrected rule needs a new level, which an operator enables once all members support it.
 */
public final class FeatureLevel {
    /** Adds {@code ReplaceCopy} and {@code TransferSlots}, and the start id in a replica's handshake. */
    public static final int COPY_SUCCESSION = 1;

    /** Adds {@code Define} and {@code ClearDefinitions}. */
    public static final int DEFINITIONS = 2;

    /** Adds the map's {@link Group}, and the changes of it. */
    public static final int GROUP = 3;

    /** The highest level that this version supports. */
    public static final int LATEST = GROUP;

    private FeatureLevel() {}
}

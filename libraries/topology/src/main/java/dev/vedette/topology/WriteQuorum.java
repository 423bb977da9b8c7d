package dev.vedette.topology;

import java.util.Locale;

/**
 * The value of {@code write-quorum}.
 *
 * @param copies 0 for off, -1 for majority, or a fixed number of at least 2
 */
public record WriteQuorum(int copies) {

    public static final WriteQuorum OFF = new WriteQuorum(0);
    public static final WriteQuorum MAJORITY = new WriteQuorum(-1);

    private static final String INVALID = "argument must be 'off', 'majority' or a number of at least 2";

    public WriteQuorum {
        if (copies < -1 || copies == 1) {
            throw new IllegalArgumentException(INVALID);
        }
    }

    /** Parses the directive's argument. Throws IllegalArgumentException with a message for the user. */
    public static WriteQuorum parse(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "off", "no", "0" -> OFF;
            case "majority" -> MAJORITY;
            default -> {
                if (!text.matches("[1-9][0-9]{0,3}")) {
                    throw new IllegalArgumentException(INVALID);
                }
                yield new WriteQuorum(Integer.parseInt(text));
            }
        };
    }

    public boolean enabled() {
        return copies != 0;
    }

    /**
     * Returns the minimum size of the in-sync set for a shard of this many nodes. For "majority" it is one more than the
     * largest minority, and at least 2. Two sets need not overlap, because the map orders them.
     */
    public int minInSync(int nodes) {
        return copies < 0 ? Math.max(2, (nodes + 1) / 2) : Math.max(1, copies);
    }

    @Override
    public String toString() {
        return copies < 0 ? "majority" : copies == 0 ? "off" : Integer.toString(copies);
    }
}

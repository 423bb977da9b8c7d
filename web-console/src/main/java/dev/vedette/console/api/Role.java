package dev.vedette.console.api;

import java.util.Locale;
import java.util.stream.Stream;

/** What a user of the console may do. Each role includes those before it. */
public enum Role {
    /** Sees state and figures, but no keys or values. */
    VIEWER,
    /** Reads and edits data, and runs routine operations such as a failover or a save. */
    OPERATOR,
    /** Runs any command, manages users and reads the audit log. */
    ADMINISTRATOR;

    public boolean includes(Role other) {
        return compareTo(other) >= 0;
    }

    /** The name in files, flags and JSON. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The role with this label.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Role of(String label) {
        return Stream.of(values())
                .filter(role -> role.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("A role is viewer, operator or administrator."));
    }
}

package dev.vedette.store.family.acl;

/**
 * The reason why a user may not run a command.
 *
 * @param reason the kind of permission that is missing
 * @param argument index of the denied key or channel argument; 0 if the command itself is denied
 */
record Denial(Reason reason, int argument) {

    /** The kinds of denial, from least to most specific. */
    enum Reason {
        COMMAND("command"),
        KEY("key"),
        AUTH("auth"),
        CHANNEL("channel");

        private final String word;

        Reason(String word) {
            this.word = word;
        }

        /** Returns the name shown in ACL LOG. */
        String word() {
            return word;
        }
    }

    static final Denial COMMAND = new Denial(Reason.COMMAND, 0);

    /** Returns true if this denial is more specific, meaning that its selector passed more checks before it failed. */
    boolean isMoreSpecificThan(Denial other) {
        int order = reason.compareTo(other.reason);
        return order > 0 || order == 0 && argument > other.argument;
    }
}

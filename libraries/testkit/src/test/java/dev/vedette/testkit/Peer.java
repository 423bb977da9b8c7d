package dev.vedette.testkit;

/** The real servers that Vedette is compared with. {@code make test-peers} provides the newer two. */
public enum Peer {
    REDIS7,
    REDIS8,
    VALKEY9;

    /** Returns the server program: redis-server on PATH, or the path in the variable with this constant's name. */
    public String program() {
        String program = this == REDIS7 ? "redis-server" : System.getenv(name());
        if (program == null) {
            throw new IllegalStateException(name() + " is not set; run this test with scripts/with-peers.sh");
        }
        return program;
    }
}

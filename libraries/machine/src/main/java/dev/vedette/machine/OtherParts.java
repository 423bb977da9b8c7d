package dev.vedette.machine;

/** The other components of a server's process, with the memory reserved for their classes, compiled code and threads. */
public enum OtherParts {
    NONE(0),
    HAZELCAST_MEMBER(50),
    /** A Hazelcast member, a sentinel, a Raft node and the console. */
    NODE(100);

    private static volatile OtherParts ofProcess = NONE;

    private final long bytes;

    OtherParts(long megabytes) {
        bytes = megabytes << 20;
    }

    /** Declares that these parts run in this process. Call before a server is created. */
    public void declare() {
        ofProcess = this;
    }

    public static long bytesOfProcess() {
        return ofProcess.bytes;
    }
}

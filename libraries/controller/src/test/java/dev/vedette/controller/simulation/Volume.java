package dev.vedette.controller.simulation;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullUnmarked;

/** The contents of a machine's disk. */
@NullUnmarked
final class Volume {
    final Map<Path, String> files = new HashMap<>();

    /** Stands for all inode numbers, which change when the files are copied. */
    long inodes;

    /** The saved data, or null. */
    History data;

    String replid = "";

    /** False if the end of the AOF matches no checkpoint. */
    boolean verified = true;

    String voterId;
    SimulatedRaft raft;

    /** Copies everything but the Raft files. The real log rejects outdated ones, and its voter starts afresh. */
    Volume snapshot() {
        Volume copy = new Volume();
        copy.files.putAll(files);
        copy.inodes = inodes;
        copy.data = data;
        copy.replid = replid;
        copy.verified = verified;
        return copy;
    }
}

package dev.vedette.consensus;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Configures Ratis for a small document, quick elections and a process that may be paused. */
final class RatisSettings {

    /** The largest batch of log entries, and so the largest change. */
    static final SizeInBytes MAX_BATCH = SizeInBytes.valueOf("512KB");

    private static final int ENTRIES_PER_SNAPSHOT = 1024;

    /** The field keeps the logger, and so its level, from being garbage collected. */
    private static final Logger RATIS_LOG = Logger.getLogger("org.apache.ratis");

    private RatisSettings() {}

    /**
     * Turns Ratis's logging off, unless a level is configured for it. It logs a stack trace for each failed request to
     * a stopped voter. Failures that matter are reported through {@link VoterStatus}.
     */
    static void silenceLogging() {
        if (RATIS_LOG.getLevel() == null) {
            RATIS_LOG.setLevel(Level.OFF);
        }
    }

    /** @param alone true for the only founder of a new group, which has no heartbeat to wait for */
    static RaftProperties properties(Path directory, long electionTimeoutMs, boolean alone) {
        RaftProperties p = new RaftProperties();
        RaftConfigKeys.Rpc.setType(p, new CarrierRpcType());
        RaftServerConfigKeys.setStorageDir(p, List.of(directory.toFile()));

        Rpc.setTimeoutMin(p, ms(electionTimeoutMs));
        Rpc.setTimeoutMax(p, ms(2 * electionTimeoutMs));
        if (alone) {
            Rpc.setFirstElectionTimeoutMin(p, ms(50));
            Rpc.setFirstElectionTimeoutMax(p, ms(100));
        }
        Rpc.setSleepTime(p, ms(50));
        LeaderElection.setPreVote(p, true);
        // By default a leader that lost its majority sits out for 10 s, even if only it has the newest entries.
        // A process pause of this length also deposes the leader, so it must exceed the election timeout.
        LeaderElection.setLeaderStepDownWaitTime(p, ms(4 * electionTimeoutMs));
        // By default Ratis shuts down after a process pause of one minute.
        RaftServerConfigKeys.setCloseThreshold(p, TimeDuration.valueOf(36_500, TimeUnit.DAYS));
        RaftServerConfigKeys.setStagingTimeout(p, ms(10 * electionTimeoutMs));
        // Changes are idempotent, and each attempt has its own call id.
        RaftServerConfigKeys.RetryCache.setExpiryTime(p, ms(5_000));

        // Commit indices are announced by a heartbeat, not by log entries that would cost a second fsync.
        Log.setLogMetadataEnabled(p, false);
        Log.Appender.setBufferByteLimit(p, MAX_BATCH);
        Log.setWriteBufferSize(p, SizeInBytes.valueOf(MAX_BATCH.getSize() + 1024));
        Log.setSegmentSizeMax(p, SizeInBytes.valueOf("256KB"));
        Log.setPreallocatedSize(p, SizeInBytes.valueOf("64KB"));
        Log.Appender.setSnapshotChunkSizeMax(p, SizeInBytes.valueOf("3MB"));

        Snapshot.setAutoTriggerEnabled(p, true);
        Snapshot.setAutoTriggerThreshold(p, ENTRIES_PER_SNAPSHOT);
        Snapshot.setRetentionFileNum(p, 2);
        // Purge even while a voter is down. It receives a snapshot when it returns.
        Log.setPurgeUptoSnapshotIndex(p, true);
        Log.setPurgeGap(p, 1);
        return p;
    }

    private static TimeDuration ms(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}

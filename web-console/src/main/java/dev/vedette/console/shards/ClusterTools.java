package dev.vedette.console.shards;

import dev.vedette.console.settings.NodeLogin;
import dev.vedette.wire.tls.Encryption;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The operations of {@code vedette cluster}, which the launcher provides through {@link java.util.ServiceLoader}. Methods
 * block and are thread-safe. The message of an IOException is shown to the user.
 */
public interface ClusterTools {

    /** An operation, with the meaning of its arguments. */
    enum Operation {
        /** No arguments. */
        REBALANCE,
        /** The new master, then its replicas. */
        ADD_SHARD,
        /** A node of the shard. */
        REMOVE_SHARD,
        /** The directory to create. */
        BACKUP;

        /** Returns the name on the command line and in JSON. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** An operation on the cluster of the node {@code seed}. The encryption is null for plain text. */
    record Task(
            Operation operation,
            String seed,
            List<String> arguments,
            NodeLogin login,
            @Nullable Encryption encryption) {}

    /** Slots that move to {@code target}, or that are backed up if it is empty. */
    record Transfer(String source, String target, int slots, long keys, String ranges) {}

    /** The result of a dry run. The notes are in English, and name the affected nodes and any warnings. */
    record Preview(List<Transfer> transfers, List<String> notes) {}

    /** Receives the progress of a run, on the thread that runs it. */
    interface Progress {
        void percent(int percent);

        void note(String line);
    }

    /** Checks and plans the task, and changes nothing. */
    Preview preview(Task task) throws IOException;

    void run(Task task, Progress progress) throws IOException;
}

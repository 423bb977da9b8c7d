package dev.vedette.console.shards;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The progress and outcome of one confirmed operation. Thread-safe. */
final class Job implements ClusterTools.Progress {

    private static final int NOTES_MAX = 50;

    /** The IDs of the cluster's nodes at the start. */
    final Set<String> members;

    private final ClusterTools.Operation operation;
    private final String user;
    private final long startedMillis = System.currentTimeMillis();
    private final List<String> notes = new ArrayList<>();
    private String state = "running";
    private String error = "";
    private int percent;

    Job(ClusterTools.Operation operation, String user, Set<String> members) {
        this.operation = operation;
        this.user = user;
        this.members = members;
    }

    @Override
    public synchronized void percent(int percent) {
        this.percent = percent;
    }

    @Override
    public synchronized void note(String line) {
        if (notes.size() == NOTES_MAX) {
            notes.removeFirst();
        }
        notes.add(line);
    }

    synchronized void finish(@Nullable Throwable failure) {
        state = failure == null ? "done" : "failed";
        error = failure == null ? "" : String.valueOf(failure.getMessage());
    }

    synchronized JsonObject json() {
        return JsonObject.of("operation", operation.label(), "user", user, "started", startedMillis, "state", state)
                .put("percent", percent)
                .put("notes", List.copyOf(notes))
                .put("error", error);
    }
}

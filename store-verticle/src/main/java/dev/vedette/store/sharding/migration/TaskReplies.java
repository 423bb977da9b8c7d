package dev.vedette.store.sharding.migration;

import dev.vedette.store.state.reply.Replies;
import java.util.stream.Collectors;

/** Describes migrations in the formats of Valkey and Redis. Both get our progress fields at the end. */
final class TaskReplies {

    private static final int OWN_FIELDS = 2;

    private TaskReplies() {}

    /** Writes an element of CLUSTER GETSLOTMIGRATIONS. */
    static void asValkey(Replies out, MigrationTask task) {
        out.map(12 + OWN_FIELDS);
        text(out, "name", task.migration.id());
        text(out, "operation", task.export ? "EXPORT" : "IMPORT");
        text(out, "slot_ranges", ranges(task));
        text(out, "target_node", task.targetNodeId);
        text(out, "source_node", task.sourceNodeId);
        number(out, "create_time", task.createdMillis / 1000);
        number(out, "last_update_time", task.updatedMillis / 1000);
        number(out, "last_ack_time", task.contactMillis / 1000);
        text(out, "state", state(task, "success", "cancelled"));
        text(out, "message", task.error());
        number(out, "cow_size", 0);
        number(out, "remaining_repl_size", task.backlogBytes);
        progress(out, task);
    }

    /** Writes an element of CLUSTER MIGRATION STATUS. */
    static void asRedis(Replies out, MigrationTask task) {
        out.map(12 + OWN_FIELDS);
        text(out, "id", task.migration.id());
        text(out, "slots", ranges(task));
        text(out, "source", task.sourceNodeId);
        text(out, "dest", task.targetNodeId);
        text(out, "operation", task.export ? "migrate" : "import");
        text(out, "state", state(task, "completed", "canceled"));
        text(out, "last_error", task.error());
        number(out, "retries", 0);
        number(out, "create_time", task.createdMillis);
        number(out, "start_time", task.createdMillis);
        number(out, "end_time", task.result() == null ? -1 : task.updatedMillis);
        number(out, "write_pause_ms", task.pauseMillis);
        progress(out, task);
    }

    private static void progress(Replies out, MigrationTask task) {
        number(out, "keys_total", task.keysTotal);
        number(out, "keys_copied", task.keysCopied);
    }

    private static String state(MigrationTask task, String committed, String cancelled) {
        return switch (task.result()) {
            case null -> task.phase().equals("failed") ? "aborting" : task.phase();
            case COMMITTED -> committed;
            case CANCELLED -> cancelled;
            case FAILED -> "failed";
        };
    }

    private static String ranges(MigrationTask task) {
        return task.migration.slots().ranges().stream()
                .map(range -> range.first() + "-" + range.last())
                .collect(Collectors.joining(" "));
    }

    private static void text(Replies out, String name, String value) {
        out.bulk(name);
        out.bulk(value);
    }

    private static void number(Replies out, String name, long value) {
        out.bulk(name);
        out.integer(value);
    }
}

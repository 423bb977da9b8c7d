package dev.vedette.health.view;

/**
 * An atomic slot migration in progress, from CLUSTER GETSLOTMIGRATIONS.
 *
 * @param name identifies the migration on both its nodes
 * @param slots the slot ranges as the node prints them, such as {@code 0-100 200-300}
 * @param source the cluster ID of the source node
 * @param target the cluster ID of the target node
 * @param startedMillis the start time on the node's clock
 * @param keysTotal -1 unless the node is a Vedette source, and likewise {@code keysCopied}
 */
public record SlotMigration(
        String name,
        String slots,
        String source,
        String target,
        String state,
        long startedMillis,
        long keysCopied,
        long keysTotal) {}

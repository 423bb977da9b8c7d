package dev.vedette.console.shards;

import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Refusal;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.console.shards.ClusterTools.Operation;
import dev.vedette.console.shards.ClusterTools.Task;
import dev.vedette.health.view.NodeView;
import dev.vedette.messages.Message;
import dev.vedette.wire.tls.Encryption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates requests and converts them to tasks.
 *
 * @param backups the parent of all backups, so that no request names a path; null if the console keeps no files
 */
record ClusterTasks(
        Nodes nodes,
        @Nullable Encryption encryption,
        @Nullable Path backups) {

    private static final int SHARD_NODES_MAX = 32;
    private static final DateTimeFormatter BACKUP_NAME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    /** Adding a node sends it the console's password, and removing one resets it. */
    static Role roleFor(Operation operation) {
        return switch (operation) {
            case REBALANCE, BACKUP -> Role.OPERATOR;
            case ADD_SHARD, REMOVE_SHARD -> Role.ADMINISTRATOR;
        };
    }

    Task of(Operation operation, ApiRequest request) {
        NodeView seed = nodes.get(request.text("node"));
        if (seed.isShardOfNode() && operation != Operation.BACKUP) {
            throw new Refusal(409, Message.of("shards.of-nodes"));
        }
        List<String> arguments = switch (operation) {
            case REBALANCE -> List.of();
            case ADD_SHARD -> addresses(request.text("addresses"));
            case REMOVE_SHARD ->
                List.of(bracketed(nodes.get(request.text("shard")).address()));
            case BACKUP ->
                List.of(backupDirectory()
                        .resolve(BACKUP_NAME.format(Instant.now()))
                        .toString());
        };
        if (operation == Operation.ADD_SHARD) {
            arguments.forEach(nodes.trusted()::add);
        }
        NodeLogin login = nodes.loginFor(seed);
        if (!login.password().isEmpty()) {
            requireTrusted(seed);
        }
        return new Task(operation, bracketed(seed.address()), arguments, login, encryption);
    }

    /** A task logs in to every server of the cluster. */
    private void requireTrusted(NodeView seed) {
        List<String> others = nodes.shardMapOf(seed.id()).stream()
                .flatMap(map -> map.ids())
                .filter(id -> !nodes.trusted().includes(id))
                .toList();
        if (!others.isEmpty()) {
            throw new Refusal(409, Message.of("shards.untrusted", "nodes", String.join(", ", others)));
        }
    }

    Path backupDirectory() {
        if (backups == null) {
            throw new Refusal(409, Message.of("shards.no-directory"));
        }
        return backups.toAbsolutePath();
    }

    private static List<String> addresses(String text) {
        List<String> addresses = List.of(text.strip().split("[\\s,]+", -1));
        if (addresses.size() > SHARD_NODES_MAX
                || Set.copyOf(addresses).size() < addresses.size()
                || !addresses.stream().allMatch(address -> address.matches("(\\w[\\w.-]*|\\[[\\w:.]+]):\\d{1,5}"))) {
            throw new Refusal(400, Message.of("shards.bad-addresses", "max", SHARD_NODES_MAX));
        }
        return addresses;
    }

    /** Nodes report IPv6 addresses without brackets. */
    private static String bracketed(String address) {
        return address.replaceFirst("^([^\\[]*:.*)(:\\d+)$", "[$1]$2");
    }
}

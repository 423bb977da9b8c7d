package dev.vedette.node;

import dev.vedette.commands.ReplyValues;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.HostRemoval;
import dev.vedette.controller.node.Redirect;
import dev.vedette.controller.node.Refusal;
import dev.vedette.store.StoreVerticle;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.topology.Group;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.Site;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements the actions of SENTINEL NODE that carry {@code vedette group}. They run on the sentinel's event loop, and fail with a
 * {@link Refusal} or a {@link Redirect} if nothing has changed.
 */
record NodeCommands(
        GroupMap map,
        GroupChanges changes,
        NodeBase node,
        @Nullable ShardedCommands sharded) {
    /** A change, with the value that it replaces, must fit into one entry of the Raft log. */
    private static final int ARGUMENT_BYTES_MAX = 65_536;

    /** Returns further lines of INFO. */
    String info() {
        return sharded == null ? "" : sharded.info();
    }

    Future<Reply> run(String action, List<String> arguments) {
        if (sharded != null && action.equals("progress") && arguments.size() == 2) {
            return Future.succeededFuture(
                    ReplyValues.text(sharded.progress(arguments.getFirst(), arguments.getLast())));
        }
        return switch (action + "/" + arguments.size()) {
            case "show/0" ->
                Future.succeededFuture(
                        ReplyValues.texts(describe(node.follower().group())));
            case "history/0" ->
                Future.succeededFuture(ReplyValues.texts(node.follower().group().history().stream()
                        .map(NodeCommands::describe)
                        .toList()));
            case "export/0", "merge/1" -> Future.succeededFuture(FormerPeers.reply(action, map.image()));
            default -> change(action, arguments).map(ReplyValues::text);
        };
    }

    private Future<String> change(String action, List<String> arguments) {
        if (arguments.stream().mapToLong(String::length).sum() > ARGUMENT_BYTES_MAX) {
            throw new Refusal("The arguments of a change are limited to " + ARGUMENT_BYTES_MAX + " bytes.");
        } else if (action.equals("dryrun") && !arguments.isEmpty()) {
            return changes.preview(plan(ByteText.lower(arguments.getFirst()), arguments.subList(1, arguments.size())));
        }
        GroupChanges.Plan plan = plan(action, arguments);
        String applied = sharded != null && action.equals("keep")
                ? sharded.kept(Peers.normalize(arguments.getFirst()))
                : "The group has applied the change.";
        return plan instanceof HostRemoval removal
                ? removal.run()
                : changes.commit(plan).map(note -> {
                    String subject = lastingSubject(action, arguments);
                    return sharded != null && subject != null ? sharded.pending(subject) : applied + note;
                });
    }

    /** Returns the subject of a change that a sharded group carries out after its commit, or null. */
    private @Nullable String lastingSubject(String action, List<String> arguments) {
        boolean ofShards = switch (action) {
            case "set" -> arguments.getFirst().equalsIgnoreCase(Sharding.SHARDS);
            case "undo" ->
                map.image().group().history().stream()
                        .anyMatch(edit -> Long.toString(edit.revision()).equals(arguments.getFirst())
                                && !edit.ofUser()
                                && edit.name().equals(Sharding.SHARDS));
            default -> false;
        };
        return ofShards
                ? ShardedCommands.SHARDS
                : action.equals("remove") ? Peers.normalize(arguments.getFirst()) : null;
    }

    private GroupChanges.Plan plan(String action, List<String> arguments) {
        Optional.ofNullable(sharded).ifPresent(ShardedCommands::requireVoter);
        if (action.equals("remove") && arguments.size() == 1) {
            String host = Peers.normalize(arguments.getFirst());
            return sharded == null
                    ? new HostRemoval(changes, host)
                    : sharded.voter().changes.drain(host);
        } else if (action.equals("keep") && arguments.size() == 1) {
            if (sharded == null) {
                throw new Refusal("Only a sharded group drains a host, so there is no removal to cancel.");
            }
            return sharded.voter().changes.cancelDrain(Peers.normalize(arguments.getFirst()));
        }
        StoreVerticle server = node.parts().server();
        if (server == null) {
            throw Redirect.to(map.image(), (member, _) -> member.server() != null);
        }
        SettingsPlans plans = new SettingsPlans(server, node.parts(), node.access(), sharded);
        if (action.equals("setuser") && !arguments.isEmpty()) {
            return plans.setUser(arguments.getFirst(), arguments.subList(1, arguments.size()));
        }
        return switch (action + "/" + arguments.size()) {
            case "deluser/1" -> plans.deleteUser(arguments.getFirst());
            case "add-password/2" -> plans.addPassword(arguments.getFirst(), arguments.getLast());
            case "retire-passwords/1" -> plans.retirePasswords(arguments.getFirst());
            case "set/2" -> plans.setDirective(arguments.getFirst(), arguments.getLast());
            case "unset/1" -> plans.setDirective(arguments.getFirst(), null);
            case "undo/1" -> plans.undo(arguments.getFirst());
            default -> throw new Refusal("Unknown action or wrong number of arguments. See 'vedette group --help'.");
        };
    }

    private List<String> describe(Group group) {
        List<String> lines = new ArrayList<>();
        node.follower().hosts().forEach(host -> lines.add("host " + host));
        Optional.ofNullable(sharded).map(ShardedCommands::describe).ifPresent(lines::addAll);
        Site site = group.site();
        if (site.hasPeer()) {
            lines.add((site.standby() ? "standby-of " : "standby ") + String.join(",", site.peers()));
        }
        group.settings().users().forEach((name, rules) -> {
            if (!rules.isEmpty()) {
                lines.add("user " + name + " " + rules);
            }
        });
        group.settings().directives().forEach((name, value) -> lines.add(name + " " + Quoting.word(value)));
        return lines;
    }

    private static String describe(Group.Edit edit) {
        return edit.revision() + " " + Instant.ofEpochMilli(edit.atMs()).truncatedTo(ChronoUnit.SECONDS) + " "
                + SettingsPlans.describe(edit);
    }
}

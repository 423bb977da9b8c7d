package dev.vedette.node;

import dev.vedette.commands.ReplyValues;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.controller.node.HostRemoval;
import dev.vedette.controller.node.Redirect;
import dev.vedette.controller.node.Refusal;
import dev.vedette.store.StoreVerticle;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.topology.Group;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements the actions of SENTINEL NODE that carry {@code vedette group}. They run on the sentinel's event loop, and fail with a
 * {@link Refusal} or a {@link Redirect} if nothing has changed.
 */
record NodeCommands(GroupMap map, GroupChanges changes, GroupFollower follower, NodeParts parts, NodeAccess access) {
    /** A change, with the value that it replaces, must fit into one entry of the Raft log. */
    private static final int ARGUMENT_BYTES_MAX = 65_536;

    Future<Reply> run(String action, List<String> arguments) {
        return switch (action + "/" + arguments.size()) {
            case "show/0" -> Future.succeededFuture(ReplyValues.texts(describe(follower.group())));
            case "history/0" ->
                Future.succeededFuture(ReplyValues.texts(follower.group().history().stream()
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
        return plan instanceof HostRemoval removal
                ? removal.run()
                : changes.commit(plan).map(note -> "The group has applied the change." + note);
    }

    private GroupChanges.Plan plan(String action, List<String> arguments) {
        if (action.equals("remove") && arguments.size() == 1) {
            return new HostRemoval(changes, Peers.normalize(arguments.getFirst()));
        }
        StoreVerticle server = parts.server();
        if (server == null) {
            throw Redirect.to(map.image(), (member, _) -> member.server() != null);
        }
        SettingsPlans plans = new SettingsPlans(server, parts, access);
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
        follower.hosts().forEach(host -> lines.add("host " + host));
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

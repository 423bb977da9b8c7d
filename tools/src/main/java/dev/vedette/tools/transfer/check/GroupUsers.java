package dev.vedette.tools.transfer.check;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Gives a sharded group the source's ACL users that it lacks, as users of the whole group. Their passwords travel as hashes. */
public record GroupUsers(Side source, Side target, TargetGroup group) {
    /** Returns null unless the target is a sharded group of nodes. */
    public static @Nullable GroupUsers of(Side source, TransferTarget target) throws ToolException {
        TargetGroup group = TargetGroup.of(
                target.side().nodes(), target.masters().getFirst().address());
        return group == null || !group.map().sharded() ? null : new GroupUsers(source, target.side(), group);
    }

    /** Returns false if the source does not reveal its users' rules, so that none can be copied. */
    boolean check(Findings findings) throws ToolException {
        Map<String, List<String>> wanted = usersOf(source);
        Map<String, List<String>> present = usersOf(target);
        for (Map.Entry<String, List<String>> user : wanted.entrySet()) {
            List<String> own = present.get(user.getKey());
            if (own == null) {
                setUser(true, user);
            } else if (!own.containsAll(user.getValue().stream()
                    .filter(rule -> rule.startsWith("#"))
                    .toList())) {
                findings.warning("The target keeps its own user '" + user.getKey()
                        + "', which lacks a password that it has on the source."
                        + " If clients use that, add it with 'vedette group add-password'.");
            }
        }
        return !wanted.isEmpty();
    }

    /** Idempotent. */
    public void copy(PrintWriter out) throws ToolException {
        Map<String, List<String>> missing = usersOf(source);
        missing.keySet().removeAll(usersOf(target).keySet());
        for (Map.Entry<String, List<String>> user : missing.entrySet()) {
            setUser(false, user);
            out.println("Copied the user " + ByteText.decode(user.getKey()) + ".");
        }
    }

    /** Returns each user's rules, with one byte per char. The nodes' own user belongs to its group. */
    private static Map<String, List<String>> usersOf(Side side) throws ToolException {
        Map<String, List<String>> users = new TreeMap<>();
        for (Reply line :
                side.nodes().queryIfAllowed(side.seed(), "ACL", "LIST").elements()) {
            List<String> words = List.of(String.valueOf(line.byteText()).split(" ", -1));
            users.put(words.get(1), words.subList(2, words.size()));
        }
        users.remove("vedette:member");
        return users;
    }

    private void setUser(boolean dryRun, Map.Entry<String, List<String>> user) throws ToolException {
        String problem = group.setUser(dryRun, user.getKey(), user.getValue());
        if (problem != null) {
            throw ToolException.refused(
                    "cannot copy the user " + ByteText.decode(user.getKey()) + " to the target: " + problem);
        }
    }
}

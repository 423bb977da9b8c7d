package dev.vedette.tools.transfer.check;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks that the target has the source's ACL users. Only a sharded group gets copies, so their clients could not log in after the cut-over. */
public record UserCheck(Side source, List<Member> shards, TransferTarget target, Findings findings) {

    public void run() throws ToolException {
        GroupUsers copied = GroupUsers.of(source, target);
        if (copied != null && copied.check(findings)) {
            return;
        }
        Set<String> needed = new TreeSet<>();
        for (Member shard : shards) {
            Reply users = source.nodes().queryIfAllowed(shard.address(), "ACL", "USERS");
            if (users.isError()) {
                findings.warning("ACL users are not copied, and the source does not list them. Create any that your"
                        + " clients need on the target.");
            }
            needed.addAll(names(users));
        }
        needed.remove("default");
        String ownUser = source.access().serverLogin().user();
        needed.removeIf(name -> ByteText.encode(name).equals(ownUser));
        if (!needed.isEmpty()) {
            for (Member master : target.masters()) {
                check(master.address(), needed);
            }
        }
    }

    private void check(Endpoint master, Set<String> needed) throws ToolException {
        Reply users = target.side().nodes().queryIfAllowed(master, "ACL", "USERS");
        Set<String> missing = new TreeSet<>(needed);
        names(users).forEach(missing::remove);
        if (!missing.isEmpty()) {
            findings.omission("ACL users are not copied, and " + master
                    + (users.isError() ? " refuses ACL USERS, so it may lack" : " lacks") + " these of the source: "
                    + String.join(", ", missing) + ". Create them there; ACL LIST on the source shows their rules.");
        }
    }

    private static List<String> names(Reply users) {
        return users.elements().stream()
                .map(user -> String.valueOf(user.text()))
                .toList();
    }
}

package dev.vedette.controller.node;

import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.topology.Group;
import java.util.Comparator;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Another node must run the command, and nothing was changed. The message is that node's host. */
public final class Redirect extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Redirect(String host) {
        super(host, null, false, false);
    }

    /** Returns a redirect to another running member that passes the test, preferably a voter, or a {@link Refusal} if there is none. */
    public static RuntimeException to(GroupMap.Image image, BiPredicate<Group.Member, PeerStatus> able) {
        return image.statuses().stream()
                .skip(1)
                .sorted(Comparator.comparing(status -> status.votesIn().isEmpty()))
                .flatMap(status -> Stream.ofNullable(image.group().members().get(status.runId()))
                        .filter(member -> able.test(member, status)))
                // A status outlasts its sender by seconds, but a report does not.
                .min(Comparator.comparing(member -> image.reportOf(member) == null))
                .<RuntimeException>map(member -> new Redirect(member.host()))
                .orElseGet(() -> new Refusal("Another node must run this command, and none is available."));
    }
}

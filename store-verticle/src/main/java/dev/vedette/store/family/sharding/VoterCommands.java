package dev.vedette.store.family.sharding;

import dev.vedette.store.command.Call;
import dev.vedette.store.sharding.ClusterMode;
import dev.vedette.topology.local.ToVoter;
import java.util.function.Function;

/** The CLUSTER subcommands that this server's voter answers with text: VOTERS, DISCOVER and the two recoveries. */
final class VoterCommands {

    private final ClusterMode cluster;

    VoterCommands(ClusterMode cluster) {
        this.cluster = cluster;
    }

    void ask(Call call, ToVoter request) {
        cluster.changes.awaitText(call, cluster.controlPlane.ask(request));
    }

    /** Sends a request whose only option is FORCE. */
    void recover(Call call, Function<Boolean, ToVoter> request) {
        int count = call.args().count();
        if (count > 3 || (count == 3 && !call.args().latin(2).equalsIgnoreCase("force"))) {
            call.fail("ERR syntax error");
        } else {
            ask(call, request.apply(count == 3));
        }
    }
}

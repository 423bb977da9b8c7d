package dev.vedette.demo;

import dev.vedette.demo.DemoPlan.Node;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** Prints the demo's nodes and some commands for the user to try. */
final class Guide {

    /** The typical time for election and promotion, in addition to down-after-milliseconds. */
    private static final int FAILOVER_MILLIS = 1500;

    private final NodeRunner runner;
    private final DemoPlan plan;
    private final ReplicationMode mode;
    private final PrintStream out;
    private final String client = ClientProgram.command();

    Guide(NodeRunner runner, DemoPlan plan, ReplicationMode mode, PrintStream out) {
        this.runner = runner;
        this.plan = plan;
        this.mode = mode;
        this.out = out;
    }

    void show(double readyAfterSeconds) {
        List<Node> servers = plan.servers();
        Readiness readiness = new Readiness(plan, mode);
        Node master = readiness.master().or(readiness::masterOfSentinels).orElse(servers.getFirst());
        List<Node> masters = mode.isCluster() ? readiness.masters() : List.of(master);
        Optional<Node> replica = servers.stream()
                .filter(server ->
                        !masters.contains(server) && runner.end(server).isEmpty())
                .findFirst();
        out.printf("%nReady after %.1f s.%n%n", readyAfterSeconds);
        for (Node node : plan.nodes()) {
            String role = masters.contains(node) ? "master" : servers.contains(node) ? "replica" : "";
            out.printf(
                    "  %-15s %-8s %s%n",
                    node, runner.end(node).isPresent() ? "exited" : role, runner.whereabouts(node));
        }
        out.println();
        out.println("Things to try, in another terminal:");
        String cli = client + (mode.isCluster() ? " -c -p " : " -p ");
        line(cli + master.port() + " set greeting hello");
        replica.ifPresent(node -> line(cli + node.port() + " get greeting"));
        line(client + " -p " + master.port() + " info replication");
        if (mode.quorum() && !mode.isCluster()) {
            line(client + " -p " + plan.sentinelPort() + " sentinel quorum status " + DemoPlan.MASTER_NAME);
        }
        if (mode.isCluster()) {
            line(client + " -p " + master.port() + " cluster info");
            replica.ifPresent(node -> failover(master, client + " -p " + node.port() + " cluster nodes"));
        } else if (plan.sentinels() > 0 && replica.isPresent()) {
            failover(
                    master,
                    client + " -p " + plan.sentinelPort() + " sentinel get-master-addr-by-name "
                            + DemoPlan.MASTER_NAME);
        }
        if (plan.consolePort() > 0) {
            out.println();
            out.println("Open the web console at http://localhost:" + plan.consolePort() + "/");
        }
        out.println();
        out.println("Ctrl-C stops everything.");
    }

    private void failover(Node master, String query) {
        line(query);
        out.println();
        out.printf(
                "Kill the master, and a replica takes over in about %.0f s:%n",
                (plan.downAfterMillis() + FAILOVER_MILLIS) / 1000.0);
        line(runner.killCommand(master));
        line(query);
        out.println();
        out.println("Restart it, and it automatically rejoins as a replica:");
        line(runner.startCommand(master));
    }

    private void line(String command) {
        out.println("  " + command);
    }
}

package dev.vedette.tools.transfer.destination;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Turns the target's import mode on, so that only the source expires keys, and off again on every server that had it. */
public final class ImportMode {

    private static final String TURN_OFF = "turn import mode off";

    private final TransferTarget target;
    private final Set<Endpoint> enabled = ConcurrentHashMap.newKeySet();

    /** The statistics of CONFIG REWRITE before the mode was turned on. A later call, as in a failover, saves the mode. */
    private final Map<Endpoint, String> rewritesBefore = new ConcurrentHashMap<>();

    /** The servers whose configuration files may still have the mode on. */
    private final Set<Endpoint> saved = ConcurrentHashMap.newKeySet();

    private volatile boolean wanted;

    ImportMode(TransferTarget target) {
        this.target = target;
    }

    /** Decides whether the transfer uses import mode. */
    public void check(Findings findings) throws ToolException {
        ServerConnections nodes = target.side().nodes();
        List<byte[][]> commands = List.of(
                ServerConnections.utf8("CONFIG", "SET", "import-mode", "yes"),
                ServerConnections.utf8("CLIENT", "IMPORT-SOURCE", "ON"));
        for (Member master : target.masters()) {
            boolean exists = target.version().equals(ServerVersion.VEDETTE)
                    || !nodes.setting(master.address(), "import-mode").isEmpty();
            if (!exists
                    || !CommandProbe.refusals(nodes, master.address(), commands).isEmpty()) {
                findings.warning(
                        "the target "
                                + (exists
                                        ? "refuses CONFIG SET import-mode or CLIENT IMPORT-SOURCE"
                                        : "has no import mode")
                                + ", so a key can expire there just before the source extends its TTL. The comparison finds such keys.");
                return;
            }
        }
        wanted = true;
    }

    /**
     * Finds masters that a killed import has left in import mode.
     *
     * @param adopt whether this transfer replaces the imported data, and so ends the mode too
     */
    public void checkLeftOn(boolean adopt, Findings findings) throws ToolException {
        for (Member master : target.masters()) {
            if (!target.side().nodes().setting(master.address(), "import-mode").equals("yes")) {
                continue;
            }
            if (adopt) {
                enabled.add(master.address());
            } else {
                findings.warning(master + " is in import mode and expires no keys. Unless an import is running, run: "
                        + command(List.of(master.address())));
            }
        }
    }

    /** Prints the way out in advance, because SIGKILL allows no cleanup. */
    public void announce(PrintWriter out) {
        if (wanted) {
            List<Endpoint> masters =
                    target.masters().stream().map(Member::address).toList();
            out.println("The target is in import mode until this command ends, or for longer if it is killed.");
            out.println(ClosingReport.line(TURN_OFF, command(masters)));
        }
    }

    /** Prepares a new connection for writing. Its server may have restarted or been promoted. Thread-safe. */
    void enter(Endpoint node, BlockingConnection connection) throws IOException, ToolException {
        if (wanted) {
            enabled.add(node);
            rewritesBefore.putIfAbsent(node, rewrites(connection));
            ServerConnections.checked(
                    node, "CONFIG SET import-mode", connection.call("CONFIG", "SET", "import-mode", "yes"));
            ServerConnections.checked(node, "CLIENT IMPORT-SOURCE", connection.call("CLIENT", "IMPORT-SOURCE", "ON"));
        }
    }

    /** Turns import mode off on the current masters, or throws. The writers must be closed. */
    public void requireOff() throws ToolException {
        for (Member master : target.masters()) {
            if (enabled.contains(master.address()) && !turnOff(master.address())) {
                throw ToolException.failed("cannot turn import mode off on " + master);
            }
        }
    }

    /** Turns import mode off everywhere, including former masters, and reports the command for those that failed. */
    public void finish(ClosingReport report) {
        wanted = false;
        for (Endpoint node : List.copyOf(enabled)) {
            if (!turnOff(node)) {
                report.command(TURN_OFF, command(List.of(node)));
            }
        }
        saved.forEach(node -> report.command(
                "keep import mode off after a restart", target.side().cli(node, "CONFIG", "REWRITE")));
    }

    private boolean turnOff(Endpoint node) {
        try (BlockingConnection server = target.side().nodes().open(node)) {
            ServerConnections.checked(node, "CONFIG", server.call("CONFIG", "SET", "import-mode", "no"));
            String rewrites = rewrites(server);
            if (!rewrites.equals(rewritesBefore.getOrDefault(node, rewrites))
                    && server.call("CONFIG", "REWRITE") instanceof Reply.Error(String error)
                    && !error.contains("without a config file")) {
                saved.add(node);
            }
            enabled.remove(node);
            return true;
        } catch (ToolException | IOException failure) {
            return false;
        }
    }

    private static String rewrites(BlockingConnection server) throws IOException {
        Reply statistics = server.call("INFO", "commandstats");
        return InfoFields.parse(String.valueOf(statistics.text())).text("cmdstat_config|rewrite");
    }

    private String command(List<Endpoint> nodes) {
        return nodes.stream()
                .map(node -> target.side().cli(node, "CONFIG", "SET", "import-mode", "no"))
                .collect(Collectors.joining("; "));
    }
}

package dev.vedette.tools.transfer.keep;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ConnectedReplicas;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.destination.Continuity;
import dev.vedette.tools.transfer.destination.Demands;
import dev.vedette.tools.transfer.destination.MasterContents;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Unused databases that receive a restore, until one transaction swaps them with the databases that clients use. */
public final class StagedDatabases {

    private static final int HIGHEST_DEFAULT_DATABASE = 15;
    private static final long SETTLE_MILLIS = 100;
    private static final int DISCARD_ATTEMPTS = 10;
    private static final Pattern SELECTED_DATABASE = Pattern.compile(" db=(\\d+) ");

    /** Without maxmemory, the real limit may be that of a container, which INFO does not show. */
    private static final long UNLIMITED_SPARE_BYTES = 64L << 20;

    private final TransferTarget target;
    private final ServerConnections nodes;
    private final Set<String> libraries;

    /** The spare database for each of the source's. */
    private final Map<Integer, Integer> spares;

    private boolean swapped;

    private StagedDatabases(TransferTarget target, Set<String> libraries, Map<Integer, Integer> spares) {
        this.target = target;
        this.nodes = target.side().nodes();
        this.libraries = libraries;
        this.spares = spares;
    }

    /** Returns null unless staging is safe for the master and for all its replicas. */
    public static @Nullable StagedDatabases plan(TransferTarget target, Demands demands) throws ToolException {
        ServerConnections nodes = target.side().nodes();
        MasterContents master = MasterContents.of(nodes, target.masters().getFirst());
        if (demands.keys() == 0 || !isPlain(master) || !holdsBoth(master, demands)) {
            return null;
        }
        Set<Integer> used = new HashSet<>(master.databases());
        used.addAll(demands.databases());
        SELECTED_DATABASE
                .matcher(String.valueOf(
                        nodes.queryIfAllowed(master.address(), "CLIENT", "LIST").text()))
                .results()
                .forEach(match -> used.add(Integer.valueOf(match.group(1))));
        Map<Integer, Integer> spares = new TreeMap<>();
        int spare = HIGHEST_DEFAULT_DATABASE;
        for (int database : demands.databases()) {
            while (!used.add(spare)) {
                spare--;
            }
            spares.put(database, spare);
        }
        StagedDatabases staged = new StagedDatabases(target, demands.libraries(), spares);
        return spare > 0 && staged.isAccepted(master) ? staged : null;
    }

    /** Cluster mode has no SWAPDB, search indexes do not follow it, and a tool that replicates may not support it. */
    private static boolean isPlain(MasterContents master) {
        InfoFields info = master.info();
        return info.number("cluster_enabled", 0) == 0
                && !master.hasSearchIndexes()
                && ConnectedReplicas.offsets(info).size() == info.number("connected_slaves", 0);
    }

    private static boolean holdsBoth(MasterContents master, Demands demands) {
        long bytes = demands.bytesIn(master.master().slots()) * Demands.MEMORY_FACTOR;
        long limit = master.info().number("maxmemory", 0);
        return limit == 0
                ? bytes < UNLIMITED_SPARE_BYTES
                : master.info().text("maxmemory_policy").equals("noeviction") && master.usedBytes() + bytes < limit;
    }

    private boolean isAccepted(MasterContents master) {
        try {
            for (Endpoint replica : ConnectedReplicas.offsets(master.info()).keySet()) {
                if (CommandProbe.selectRefusal(nodes, replica, HIGHEST_DEFAULT_DATABASE) != null) {
                    return false;
                }
            }
            return CommandProbe.selectRefusal(nodes, master.address(), HIGHEST_DEFAULT_DATABASE) == null
                    && CommandProbe.refusals(nodes, master.address(), swapCommands(master))
                            .isEmpty()
                    && allowsTransactions(master.address());
        } catch (ToolException | IOException unreachable) {
            return false;
        }
    }

    private boolean allowsTransactions(Endpoint node) throws ToolException, IOException {
        try (BlockingConnection server = nodes.open(node)) {
            return !(server.call("MULTI") instanceof Reply.Error) && !(server.call("EXEC") instanceof Reply.Error);
        }
    }

    public int of(int database) {
        return spares.getOrDefault(database, database);
    }

    /** Returns the commands that empty the spare databases. */
    public List<byte[][]> deletions() {
        return flushes(spares.values());
    }

    private static List<byte[][]> flushes(Collection<Integer> databases) {
        List<byte[][]> commands = new ArrayList<>();
        for (int database : databases) {
            commands.add(ServerConnections.utf8("SELECT", Integer.toString(database)));
            commands.add(ServerConnections.utf8("FLUSHDB", "ASYNC"));
        }
        commands.add(ServerConnections.utf8("SELECT", "0"));
        return commands;
    }

    private List<byte[][]> swapCommands(MasterContents master) {
        List<byte[][]> commands = new ArrayList<>();
        spares.forEach((database, spare) ->
                commands.add(ServerConnections.utf8("SWAPDB", database.toString(), spare.toString())));
        Set<Integer> replaced = new TreeSet<>(master.databases());
        replaced.addAll(spares.values());
        replaced.removeAll(spares.keySet());
        commands.addAll(flushes(replaced));
        commands.add(ServerConnections.utf8("FUNCTION", "FLUSH"));
        libraries.forEach(code -> commands.add(ByteText.bytes(List.of("FUNCTION", "LOAD", "REPLACE", code))));
        return commands;
    }

    /** Replaces all databases and function libraries atomically. */
    public void swap(Continuity continuity) throws ToolException {
        MasterContents master = MasterContents.of(nodes, target.masters().getFirst());
        try (BlockingConnection server = nodes.open(master.address())) {
            // Checked after connecting, so that this connection leads to the process whose keys were verified.
            continuity.require();
            ServerConnections.checked(master.address(), "MULTI", server.call("MULTI"));
            run(master.address(), server, swapCommands(master));
            swapped = true;
            for (Reply reply : ServerConnections.checked(master.address(), "the swap", server.call("EXEC"))
                    .elements()) {
                ServerConnections.checked(master.address(), "part of the swap", reply);
            }
        } catch (IOException failure) {
            throw ToolException.failed(master.address() + ": " + failure.getMessage());
        }
    }

    /** Returns whether the server may have executed the swap. */
    public boolean isSwapped() {
        return swapped;
    }

    /** Deletes the staged keys. Returns false if some may remain. */
    public boolean discard() {
        Member master = target.masters().getFirst();
        try (BlockingConnection server = nodes.open(master.address())) {
            for (int attempt = 0; attempt < DISCARD_ATTEMPTS; attempt++) {
                run(master.address(), server, deletions());
                // The server may still be reading the last commands of the closed writer.
                nodes.pause(SETTLE_MILLIS);
                if (Collections.disjoint(MasterContents.databases(nodes.info(master.address())), spares.values())) {
                    return true;
                }
            }
            return false;
        } catch (ToolException | IOException failure) {
            return false;
        }
    }

    /** Sends one command at a time: after a refused SELECT, a pipelined FLUSHDB would empty the wrong database. */
    private static void run(Endpoint node, BlockingConnection server, List<byte[][]> commands)
            throws ToolException, IOException {
        for (byte[][] command : commands) {
            ServerConnections.checked(node, ByteText.of(command[0]), server.call(command));
        }
    }

    @Override
    public String toString() {
        return spares.values().stream().map(spare -> "database " + spare).collect(Collectors.joining(", "));
    }
}

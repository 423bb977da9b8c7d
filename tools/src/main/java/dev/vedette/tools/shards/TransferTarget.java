package dev.vedette.tools.shards;

import dev.vedette.client.BlockingConnection;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.ConvertCommand;
import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The masters that an import or export writes to. The methods that feeds call use connections of their own. */
final class TransferTarget implements AutoCloseable {

    private final NodeConnections nodes;
    private final List<Member> masters;
    private final boolean merge;
    private final PrintWriter out;
    private final List<Member> inImportMode = new ArrayList<>();

    /** The target's version as {@code vedette convert} names it, or null for Vedette. */
    private final @Nullable String foreignVersion;

    TransferTarget(NodeConnections nodes, NodeAddress seed, boolean merge, PrintWriter out) throws ToolException {
        this.nodes = nodes;
        this.merge = merge;
        this.out = out;
        masters = StableCluster.mastersOf(nodes, seed);
        if (!merge) {
            ClusterWriter.requireEmpty(nodes, masters);
        }
        InfoFields info = nodes.info(seed);
        String product = info.text("valkey_version").isEmpty() ? "redis" : "valkey";
        foreignVersion =
                info.text("vedette_version").isEmpty() ? product + "-" + info.text(product + "_version") : null;
    }

    void requireDistinctFrom(InfoFields source) throws ToolException {
        for (Member master : masters) {
            CredentialOptions.require(
                    !nodes.info(master.address()).text("run_id").equals(source.text("run_id")),
                    "the source and the target are the same cluster");
        }
    }

    /** Turns on import mode, in which only the source expires keys, and returns the replicas that must get the data. */
    ConnectedReplicas begin() throws ToolException {
        for (Member master : masters) {
            if (foreignVersion == null
                    || !nodes.setting(master.address(), "import-mode").isEmpty()) {
                nodes.call(master.address(), "CONFIG", "SET", "import-mode", "yes");
                inImportMode.add(master);
            }
        }
        if (inImportMode.size() < masters.size()) {
            out.println(
                    "Warning: the target has no import mode, so a key can expire there just before the source extends its TTL. A comparison finds such keys.");
        }
        return ConnectedReplicas.of(nodes, masters);
    }

    ClusterWriter writer() throws ToolException {
        ClusterWriter writer = new ClusterWriter(nodes, masters);
        for (Member master : inImportMode) {
            writer.send(
                    master.slots().first(),
                    ByteText.bytes("CLIENT"),
                    ByteText.bytes("IMPORT-SOURCE"),
                    ByteText.bytes("ON"));
        }
        return writer;
    }

    BlockingConnection connect() throws ToolException {
        return nodes.open(masters.getFirst().address());
    }

    /** Rewrites a snapshot in the target's format. Throws with the names of any keys that the target cannot hold. */
    void convert(Path snapshot) throws ToolException {
        if (foreignVersion == null) {
            return;
        }
        StringWriter report = new StringWriter();
        PrintWriter printer = new PrintWriter(report, true);
        String file = snapshot.toAbsolutePath().toString();
        if (new CommandLine(new ConvertCommand())
                        .setOut(printer)
                        .setErr(printer)
                        .execute(file, file, "--force", "--to", foreignVersion)
                != 0) {
            List<String> unsupported = report.toString()
                    .lines()
                    .filter(line -> line.startsWith("UNSUPPORTED"))
                    .toList();
            throw ToolException.failed("cannot convert the data for " + foreignVersion + ":\n"
                    + (unsupported.isEmpty() ? report.toString().strip() : String.join("\n", unsupported)));
        }
    }

    /**
     * Deletes the keys of these slots before a second snapshot, which may lack some of them.
     *
     * @param sourceIsEmpty true if that snapshot has no keys. The copy may then be the only one left, and is kept.
     */
    void clear(SlotSet slots, boolean sourceIsEmpty, ClusterWriter writer) throws ToolException {
        if (merge) {
            throw ToolException.failed(
                    "the source needs another full sync, and with --merge the copied keys cannot be distinguished from the target's own");
        }
        for (Member master : masters) {
            try (BlockingConnection server = nodes.open(master.address())) {
                String cursor = "0";
                do {
                    List<Reply> page = NodeConnections.checked(
                                    master.address(), "SCAN", server.call("SCAN", cursor, "COUNT", "1000"))
                            .elements();
                    cursor = String.valueOf(page.getFirst().text());
                    delete(page.getLast().elements(), slots, sourceIsEmpty, writer);
                } while (!cursor.equals("0"));
            } catch (IOException failure) {
                throw ToolException.failed(master + ": " + failure.getMessage());
            }
        }
    }

    private static void delete(List<Reply> keys, SlotSet slots, boolean sourceIsEmpty, ClusterWriter writer)
            throws ToolException {
        for (Reply found : keys) {
            if (found instanceof Reply.Bulk(byte[] key) && slots.contains(HashSlot.of(key))) {
                if (sourceIsEmpty) {
                    throw ToolException.failed(
                            "a source master has returned without its keys; the target keeps them, and may have the only copy");
                }
                writer.send(HashSlot.of(key), ByteText.bytes("UNLINK"), key);
            }
        }
    }

    long keys() throws ToolException {
        long keys = 0;
        for (Member master : masters) {
            keys += nodes.number(master.address(), "DBSIZE");
        }
        return keys;
    }

    @Override
    public void close() {
        for (Member master : inImportMode) {
            try (BlockingConnection server = nodes.open(master.address())) {
                NodeConnections.checked(master.address(), "CONFIG", server.call("CONFIG", "SET", "import-mode", "no"));
            } catch (ToolException | IOException failure) {
                out.println("Warning: run CONFIG SET import-mode no on " + master + ": " + failure.getMessage());
            }
        }
    }
}

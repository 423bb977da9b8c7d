package dev.vedette.tools.transfer.keep;

import dev.vedette.client.BlockingConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.FunctionLibraries;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.nodes.SearchIndexes;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.destination.MasterContents;
import dev.vedette.wire.rdb.DefinitionRecord;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.rdb.RdbWriter;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes a master's data to an RDB file with SCAN and DUMP. Each key is consistent, but the file is not of one instant. */
final class ScanBackup {

    private static final int PAYLOAD_FOOTER_BYTES = 10;
    private static final long MISSING = -2;

    private final NodeAddress node;
    private final BlockingConnection server;
    private final RdbWriter rdb;
    private final String expiryCommand;

    private ScanBackup(NodeAddress node, BlockingConnection server, RdbWriter rdb, String expiryCommand) {
        this.node = node;
        this.server = server;
        this.rdb = rdb;
        this.expiryCommand = expiryCommand;
    }

    /** Ignores key patterns: a user with such patterns may still be allowed to read every key that exists. */
    static boolean isPermitted(NodeConnections nodes, Member master) throws ToolException {
        String key = CommandProbe.unusedKey(master);
        List<byte[][]> commands = List.of(
                NodeConnections.utf8("SCAN", "0"),
                NodeConnections.utf8("DUMP", key),
                NodeConnections.utf8("PTTL", key));
        return CommandProbe.refusals(nodes, master.address(), commands).values().stream()
                .noneMatch(error -> CommandProbe.isUnavailable(error) && error.contains("command"));
    }

    static void write(NodeConnections nodes, MasterContents master, RdbVersion version, Path file)
            throws IOException, ToolException {
        try (OutputStream output = Files.newOutputStream(file);
                BlockingConnection server = nodes.open(master.address())) {
            RdbWriter rdb = new RdbWriter(output::write, true, true);
            rdb.header(version);
            if (master.libraries() > 0) {
                for (String code :
                        FunctionLibraries.of(nodes, master.address()).code().values()) {
                    rdb.function(ByteText.bytes(code));
                }
            }
            if (master.hasSearchIndexes()
                    && !master.info().text("vedette_version").isEmpty()) {
                DefinitionRecord.write(rdb, definitions(nodes, master.address()));
            }
            boolean absolute = !(nodes.send(master.address(), "PEXPIRETIME", CommandProbe.unusedKey(master.master()))
                    instanceof Reply.Error);
            ScanBackup backup = new ScanBackup(master.address(), server, rdb, absolute ? "PEXPIRETIME" : "PTTL");
            for (int database : master.databases()) {
                backup.writeDatabase(database);
            }
            rdb.end();
        }
    }

    private static List<byte[][]> definitions(NodeConnections nodes, NodeAddress node) throws ToolException {
        SearchIndexes indexes = new SearchIndexes();
        indexes.add(nodes, node, Retries::isTransient);
        if (!indexes.unreadable().isEmpty()) {
            throw ToolException.failed(
                    "cannot back up the search indexes of " + node + " (see --no-backup): " + indexes.unreadable());
        }
        return indexes.definitions();
    }

    private void writeDatabase(int database) throws IOException, ToolException {
        if (database > 0) {
            server.send("SELECT", Integer.toString(database));
            reply("SELECT");
        }
        rdb.selectDb(database);
        String cursor = "0";
        do {
            server.send("SCAN", cursor, "COUNT", "200");
            List<Reply> page = reply("SCAN").elements();
            cursor = String.valueOf(page.getFirst().text());
            writeKeys(page.getLast().elements());
        } while (!cursor.equals("0"));
    }

    private void writeKeys(List<Reply> names) throws IOException, ToolException {
        List<byte[]> keys = new ArrayList<>();
        List<byte[][]> commands = new ArrayList<>();
        for (Reply name : names) {
            if (name instanceof Reply.Bulk(byte[] key)) {
                keys.add(key);
                commands.add(new byte[][] {ByteText.bytes(expiryCommand), key});
                commands.add(new byte[][] {ByteText.bytes("DUMP"), key});
            }
        }
        server.send(commands);
        for (byte[] key : keys) {
            long expiry = reply(expiryCommand) instanceof Reply.Int(long millis) ? millis : MISSING;
            if (reply("DUMP") instanceof Reply.Bulk(byte[] payload) && expiry != MISSING) {
                if (expiry >= 0) {
                    rdb.expireAtMillis(expiryCommand.equals("PTTL") ? System.currentTimeMillis() + expiry : expiry);
                }
                rdb.opaque(
                        key,
                        0,
                        key.length,
                        Byte.toUnsignedInt(payload[0]),
                        payload,
                        1,
                        payload.length - 1 - PAYLOAD_FOOTER_BYTES);
            }
        }
    }

    private Reply reply(String command) throws ToolException {
        try {
            return NodeConnections.checked(node, command + " for its backup (see --no-backup)", server.reply());
        } catch (IOException failure) {
            throw ToolException.failed("cannot back up " + node + ": " + failure.getMessage());
        }
    }
}

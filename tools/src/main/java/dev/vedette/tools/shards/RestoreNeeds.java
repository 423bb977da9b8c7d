package dev.vedette.tools.shards;

import dev.vedette.client.BlockingConnection;
import dev.vedette.info.InfoFields;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.RdbKeys;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The demands that a backup makes on each master. They are checked before any data is deleted. */
final class RestoreNeeds implements RdbKeys.Receiver {

    private final long[] bytesBySlot = new long[SlotSet.SLOTS];

    /** The name of one key in each slot that has keys. */
    private final Map<Integer, byte[]> samples = new HashMap<>();

    private SlotSet slots = SlotSet.EMPTY;
    private int highestDatabase;
    private int longestArgumentBytes;
    private long keys;

    static RestoreNeeds of(List<BackupManifest.Part> parts) throws ToolException {
        RestoreNeeds needs = new RestoreNeeds();
        for (BackupManifest.Part part : parts) {
            needs.slots = part.slots();
            RdbKeys.read(part.file(), needs);
        }
        return needs;
    }

    @Override
    public void key(int database, byte[][] command) {
        int slot = HashSlot.of(command[1]);
        if (slots.contains(slot)) {
            int longest = Stream.of(command)
                    .mapToInt(argument -> argument.length)
                    .max()
                    .orElse(0);
            keys++;
            samples.putIfAbsent(slot, command[1]);
            bytesBySlot[slot] += longest;
            highestDatabase = Math.max(highestDatabase, database);
            longestArgumentBytes = Math.max(longestArgumentBytes, longest);
        }
    }

    @Override
    public void library(byte[] code) {
        longestArgumentBytes = Math.max(longestArgumentBytes, code.length);
    }

    long keys() {
        return keys;
    }

    /** Throws if the master could not take its share. */
    void check(NodeConnections nodes, Member master) throws ToolException {
        NodeAddress address = master.address();
        if (highestDatabase > 0
                && nodes.send(address, "SELECT", Integer.toString(highestDatabase))
                        instanceof Reply.Error(String error)) {
            throw ToolException.refused(
                    "the source has keys in database " + highestDatabase + ", which " + address + " refuses: " + error);
        }
        long bytes = master.slots().bits().stream()
                .mapToLong(slot -> bytesBySlot[slot])
                .sum();
        requireLimit(nodes, address, "maxmemory", bytes);
        requireLimit(nodes, address, "proto-max-bulk-len", longestArgumentBytes);
        requireLimit(nodes, address, "client-query-buffer-limit", longestArgumentBytes);
        requireAccepted(nodes, master);
    }

    private static void requireLimit(NodeConnections nodes, NodeAddress node, String directive, long bytes)
            throws ToolException {
        long limit = InfoFields.whole(nodes.setting(node, directive), 0);
        if (limit > 0 && bytes > limit) {
            throw ToolException.refused(node + " has " + directive + " " + limit + ", but the source needs more than "
                    + bytes + "; raise it first");
        }
    }

    /** Queues the commands in a transaction and discards it. That applies the ACL and the checks that block writes. */
    private void requireAccepted(NodeConnections nodes, Member master) throws ToolException {
        List<byte[][]> commands = new ArrayList<>(List.of(
                NodeConnections.utf8("FLUSHALL"),
                NodeConnections.utf8("FUNCTION", "FLUSH"),
                NodeConnections.utf8("FUNCTION", "LOAD", "")));
        byte[] zero = ByteText.bytes("0");
        samples.forEach((slot, key) -> {
            if (master.slots().contains(slot)) {
                commands.add(new byte[][] {ByteText.bytes("SET"), key, zero});
                commands.add(new byte[][] {ByteText.bytes("RESTORE"), key, zero, zero});
            }
        });
        // A connection of its own never reconnects, so no command can run outside the transaction. Closing it discards
        // them.
        try (BlockingConnection server = nodes.open(master.address())) {
            NodeConnections.checked(master.address(), "MULTI", server.call("MULTI"));
            server.send(commands);
            for (int i = 0; i < commands.size(); i++) {
                if (server.reply() instanceof Reply.Error(String error) && !error.startsWith("OOM")) {
                    throw ToolException.refused(master + " would refuse the restore: " + error);
                }
            }
        } catch (IOException failure) {
            throw ToolException.failed(master + ": " + failure.getMessage());
        }
    }
}

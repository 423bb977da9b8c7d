package dev.vedette.tools.transfer.check;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.LargeValue;
import dev.vedette.tools.backup.RdbKeys;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.BackupManifest;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.destination.Write;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that a master accepts writes to the source's keys. For a restricted user, it probes every key. */
final class KeyPermissions implements RdbKeys.Receiver {

    private static final int BATCH_KEYS = 10_000;

    private final NodeConnections nodes;
    private final NodeAddress node;
    private final List<byte[][]> batch = new ArrayList<>();
    private SlotSet slots = SlotSet.EMPTY;
    private @Nullable String firstRefusal;

    private KeyPermissions(NodeConnections nodes, NodeAddress node) {
        this.nodes = nodes;
        this.node = node;
    }

    /** Returns the errors for writing an arbitrary key. */
    static Collection<String> refusals(NodeConnections nodes, Member master) throws ToolException {
        byte[] key = ByteText.bytes(CommandProbe.unusedKey(master));
        return CommandProbe.refusals(nodes, master.address(), List.of(probe("SET", key), probe("RESTORE", key)))
                .values();
    }

    /** Returns the errors for writing the master's keys from these files. */
    static Collection<String> refusals(NodeConnections nodes, Member master, List<BackupManifest.Part> parts)
            throws ToolException {
        Collection<String> general = refusals(nodes, master);
        if (general.stream().noneMatch(CommandProbe::isUnavailable)) {
            return general;
        }
        KeyPermissions check = new KeyPermissions(nodes, master.address());
        for (BackupManifest.Part part : parts) {
            check.slots = part.slots().intersection(master.slots());
            RdbKeys.read(part.file(), check);
        }
        check.send();
        return check.firstRefusal == null ? List.of() : List.of(check.firstRefusal);
    }

    /** A queued command is checked only for its name, its key and its number of arguments. */
    private static byte[][] probe(String command, byte[] key) {
        return new byte[][] {ByteText.bytes(command), key, ByteText.bytes("0"), ByteText.bytes("NX")};
    }

    @Override
    public void key(int database, byte[][] command) throws ToolException {
        if (firstRefusal == null && slots.contains(HashSlot.of(command[1]))) {
            batch.add(probe(ByteText.of(command[0]), command[1]));
            if (batch.size() == BATCH_KEYS) {
                send();
            }
        }
    }

    @Override
    public boolean large(int database, LargeValue value) throws ToolException {
        key(database, probe(value.type().equals(LargeValue.STRING) ? "SET" : "RESTORE", value.key()));
        return true;
    }

    private void send() throws ToolException {
        CommandProbe.refusals(nodes, node, batch).forEach((index, error) -> {
            if (firstRefusal == null) {
                firstRefusal = Write.describe(batch.get(index)) + ": " + error;
            }
        });
        batch.clear();
    }
}

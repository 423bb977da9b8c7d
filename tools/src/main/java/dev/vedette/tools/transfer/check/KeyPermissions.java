package dev.vedette.tools.transfer.check;

import dev.vedette.client.topology.Member;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.RdbKeys;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.destination.Write;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Checks that a master accepts writes to the source's keys. For a restricted user, it probes every key. */
final class KeyPermissions {

    private static final int BATCH_KEYS = 10_000;

    private KeyPermissions() {}

    /** Returns the errors for writing an arbitrary key. */
    static Collection<String> refusals(ServerConnections nodes, Member master) throws ToolException {
        byte[] key = ByteText.bytes(CommandProbe.unusedKey(master));
        return CommandProbe.refusals(nodes, master.address(), List.of(probe("SET", key), probe("RESTORE", key)))
                .values();
    }

    /** Returns the errors for writing the master's keys from these files. */
    static Collection<String> refusals(ServerConnections nodes, Member master, List<BackupManifest.Part> parts)
            throws ToolException {
        Collection<String> general = refusals(nodes, master);
        if (general.stream().noneMatch(CommandProbe::isUnavailable)) {
            return general;
        }
        List<byte[][]> batch = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (BackupManifest.Part part : parts) {
            SlotSet slots = part.slots().intersection(master.slots());
            RdbKeys.read(part.file(), (_, value, _) -> {
                if (refused.isEmpty() && slots.contains(HashSlot.of(value.key()))) {
                    batch.add(probe(value.isString() ? "SET" : "RESTORE", value.key()));
                }
                if (batch.size() == BATCH_KEYS) {
                    refused.addAll(firstRefusal(nodes, master, batch));
                    batch.clear();
                }
            });
        }
        return refused.isEmpty() ? firstRefusal(nodes, master, batch) : refused;
    }

    /** A queued command is checked only for its name, its key and its number of arguments. */
    private static byte[][] probe(String command, byte[] key) {
        return new byte[][] {ByteText.bytes(command), key, ByteText.bytes("0"), ByteText.bytes("NX")};
    }

    private static List<String> firstRefusal(ServerConnections nodes, Member master, List<byte[][]> batch)
            throws ToolException {
        return CommandProbe.refusals(nodes, master.address(), batch).entrySet().stream()
                .limit(1)
                .map(refusal -> Write.describe(batch.get(refusal.getKey())) + ": " + refusal.getValue())
                .toList();
    }
}

package dev.vedette.tools.transfer.destination;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.LargeValue;
import dev.vedette.tools.backup.RdbKeys;
import dev.vedette.tools.backup.SearchIndexes;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.host.ServerEngine.UnusableData;
import dev.vedette.tools.nodes.BackupManifest;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.HashSlot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A summary of the source's RDB files, against which the target is checked. It lists only the large values. */
public final class Demands implements RdbKeys.Receiver {

    private static final int KEY_OVERHEAD_BYTES_MIN = 16;

    /** Small keys and compressed values take several times their serialized size in memory. */
    public static final int MEMORY_FACTOR = 3;

    private final List<BackupManifest.Part> parts = new ArrayList<>();
    private final List<LargeValue> largeValues = new ArrayList<>();
    private final long[] bytesBySlot = new long[SlotSet.SLOTS];
    private final Set<Integer> databases = new TreeSet<>();
    private final Set<Integer> payloadVersions = new TreeSet<>();
    private final Map<String, byte[]> keyByType = new TreeMap<>();
    private final List<byte[][]> indexCommands = new ArrayList<>();
    private final Set<String> libraries = new LinkedHashSet<>();
    private final SearchIndexes indexes = new SearchIndexes();
    private final long nowMillis = System.currentTimeMillis();
    private int longestArgumentBytes;
    private long keys;

    /** Reads and verifies the files. */
    public static Demands of(List<BackupManifest.Part> parts) throws ToolException {
        Demands demands = new Demands();
        for (BackupManifest.Part part : parts) {
            demands.parts.add(part);
            RdbKeys.read(part.file(), demands);
            part.requireRecordedSize();
        }
        return demands;
    }

    @Override
    public void key(int database, byte[][] command) {
        int slot = HashSlot.of(command[1]);
        if (!parts.getLast().slots().contains(slot)) {
            return;
        }
        boolean isString = ByteText.of(command[0]).equals("SET");
        byte[] value = command[isString ? 2 : 3];
        long expireAtMillis = command.length == 3 ? 0 : Long.parseLong(ByteText.of(command[isString ? 4 : 2]));
        keys++;
        databases.add(database);
        longestArgumentBytes = Math.max(longestArgumentBytes, Math.max(command[1].length, value.length));
        if (expireAtMillis == 0 || expireAtMillis > nowMillis) {
            bytesBySlot[slot] += (long) KEY_OVERHEAD_BYTES_MIN + command[1].length + value.length;
        }
        if (!isString) {
            payloadVersions.add(DumpPayload.version(value));
            DumpPayload.opaqueType(value).ifPresent(type -> keyByType.putIfAbsent(type, command[1]));
        }
    }

    @Override
    public boolean large(int database, LargeValue value) {
        int slot = HashSlot.of(value.key());
        if (parts.getLast().slots().contains(slot)) {
            keys++;
            databases.add(database);
            largeValues.add(value);
            if (value.expireAtMillis() < 0 || value.expireAtMillis() > nowMillis) {
                bytesBySlot[slot] += value.bytes();
            }
            if (!value.type().equals(LargeValue.STRING)) {
                payloadVersions.add(value.rdbVersion());
            }
            if (value.hasModuleType() || value.type().equals(LargeValue.ARRAY)) {
                keyByType.putIfAbsent(value.type(), value.key());
            }
        }
        return true;
    }

    @Override
    public void library(byte[] code) {
        libraries.add(ByteText.of(code));
        longestArgumentBytes = Math.max(longestArgumentBytes, code.length);
    }

    @Override
    public void indexes(List<byte[][]> definitions) {
        indexes.add(definitions);
        indexCommands.addAll(definitions);
    }

    public void addTo(UnusableData unusable) {
        keyByType.forEach((type, key) -> unusable.addKey(key, type));
        indexCommands.forEach(unusable::addCommand);
    }

    public SearchIndexes indexes() {
        return indexes;
    }

    public List<BackupManifest.Part> parts() {
        return parts;
    }

    public long keys() {
        return keys;
    }

    public Set<Integer> databases() {
        return databases;
    }

    /** Returns whether the server accepts the values that need RESTORE without a conversion. */
    public boolean isReadableBy(ServerVersion server) {
        return payloadVersions.stream().allMatch(version -> Conversion.reads(server, version));
    }

    /** Also includes the type array. */
    public Set<String> moduleTypes() {
        return keyByType.keySet();
    }

    /** Returns the source of each function library, one byte per char. */
    public Set<String> libraries() {
        return libraries;
    }

    public List<LargeValue> largeValuesIn(SlotSet slots) {
        return largeValues.stream()
                .filter(value -> slots.contains(HashSlot.of(value.key())))
                .toList();
    }

    /** Leaves out the large values. */
    int longestArgumentBytes() {
        return longestArgumentBytes;
    }

    /** Returns the least memory that the unexpired keys of these slots take. */
    public long bytesIn(SlotSet slots) {
        return slots.bits().stream().mapToLong(slot -> bytesBySlot[slot]).sum();
    }

    /** Returns the slots that have unexpired keys. */
    public SlotSet usedSlots() {
        BitSet used = new BitSet();
        IntStream.range(0, SlotSet.SLOTS).filter(slot -> bytesBySlot[slot] > 0).forEach(used::set);
        return SlotSet.of(used);
    }
}

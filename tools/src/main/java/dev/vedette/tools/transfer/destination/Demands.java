package dev.vedette.tools.transfer.destination;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.SearchIndexes;
import dev.vedette.tools.datafile.RdbKeys;
import dev.vedette.tools.datafile.StoredValue;
import dev.vedette.tools.host.ServerEngine.UnusableData;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.RdbFormat;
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
    private final List<StoredValue> largeValues = new ArrayList<>();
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
    public void key(int database, StoredValue value, RdbKeys.Content content) {
        int slot = HashSlot.of(value.key());
        if (!parts.getLast().slots().contains(slot)) {
            return;
        }
        keys++;
        databases.add(database);
        if (value.isLarge()) {
            largeValues.add(value);
        } else {
            longestArgumentBytes = Math.max(longestArgumentBytes, Math.max(value.key().length, (int) value.bytes()));
        }
        if (value.expireAtMillis() < 0 || value.expireAtMillis() > nowMillis) {
            bytesBySlot[slot] += value.bytes() + value.key().length + KEY_OVERHEAD_BYTES_MIN;
        }
        if (!value.isString()) {
            payloadVersions.add(RdbFormat.readAs(value.rdbVersion()));
        }
        if (value.isOpaque()) {
            keyByType.putIfAbsent(value.type(), value.key());
        }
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

    public List<StoredValue> largeValuesIn(SlotSet slots) {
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

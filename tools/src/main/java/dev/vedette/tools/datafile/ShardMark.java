package dev.vedette.tools.datafile;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.connection.ServerReader;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The auxiliary RDB field that marks the backup of one shard of a cluster. Its value lists the shard's slots. */
public final class ShardMark {

    static final String FIELD = "vedette-shard-slots";

    private static final SlotSet ALL = SlotSet.of(0, SlotSet.SLOTS - 1);

    private ShardMark() {}

    /** Returns the marked slots, or null for an unmarked file. Reads the whole file. */
    public static @Nullable SlotSet read(Path rdb) throws ToolException {
        try {
            return RdbScan.read(rdb, false).shardSlots();
        } catch (IOException failure) {
            throw RdbScan.unreadable(rdb, failure);
        }
    }

    /** Marks a verified snapshot, unless the shard has all slots. */
    public static void write(VerifiedRdb snapshot, SlotSet slots) throws IOException {
        if (!slots.equals(ALL)) {
            snapshot.appendAux(FIELD, slots.toString());
        }
    }

    /** Parses a list of slots. A malformed one has no slots, so its file still counts as partial. */
    static SlotSet parse(String slots) {
        try {
            return SlotSet.parse(slots);
        } catch (IllegalArgumentException malformed) {
            return SlotSet.EMPTY;
        }
    }

    public static String describe(SlotSet slots) {
        return "only one shard of a cluster (" + slots.size() + " of " + SlotSet.SLOTS + " slots)";
    }

    /** Returns the slots whose keys the server holds, or null for a cluster node that does not reveal them. */
    public static @Nullable SlotSet slotsOf(Connector connector, Endpoint server) throws ToolException {
        try (Probe probe = new Probe(connector, server)) {
            // Unlike INFO, HELLO needs no permission.
            Reply hello = probe.query(List.of("HELLO", "2"));
            if (!hello.isError() && !ServerReader.field(hello, "mode").equals("cluster")) {
                return ALL;
            }
            Reply nodes = probe.query(List.of("CLUSTER", "NODES"));
            if (nodes.isError()) {
                return hello.isError() ? ALL : null;
            }
            List<Member> all = Member.allIn(ServerReader.text(nodes), server);
            return all.stream()
                    .filter(self -> self.flags().contains("myself"))
                    .flatMap(self -> all.stream().filter(master -> master.id().equals(self.masterId())))
                    .map(Member::slots)
                    .reduce(SlotSet.EMPTY, SlotSet::plus);
        } catch (IllegalArgumentException malformed) {
            return SlotSet.EMPTY;
        }
    }

    public static SlotSet slotsWithKeys(Path rdb) throws ToolException {
        BitSet slots = new BitSet();
        RdbKeys.read(rdb, (_, value, _) -> slots.set(HashSlot.of(value.key())));
        return SlotSet.of(slots);
    }
}

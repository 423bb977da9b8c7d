package dev.vedette.store.family.sharding;

import dev.vedette.store.command.Call;
import dev.vedette.store.command.KeyScan;
import dev.vedette.store.command.ScanOptions;
import dev.vedette.store.sharding.ClusterState;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.HashSlot;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * CLUSTERSCAN. A cursor has the form {@code origin-{tag}-position}. Clients route it like a key, and its hash tag selects the slot. The
 * position is valid only in the server that the origin identifies. Another one, as after a failover, starts the slot again.
 */
final class ClusterScan {

    private static final Pattern CURSOR = Pattern.compile("([^-{]*)-\\{[^}]+}-(\\d+)");
    private static final String START = "0";
    private static final String INVALID = "ERR Invalid cursor";

    private final ClusterState state;
    private final String origin =
            Long.toUnsignedString(ThreadLocalRandom.current().nextLong(), Character.MAX_RADIX);

    /** A hash tag for each slot, as a number. Found on first use. */
    private static final class Tags {
        static final int[] BY_SLOT = new int[HashSlot.COUNT];

        static {
            for (int tag = 1, missing = HashSlot.COUNT; missing > 0; tag++) {
                int slot = HashSlot.of(ByteText.bytes(text(tag)));
                if (BY_SLOT[slot] == 0) {
                    BY_SLOT[slot] = tag;
                    missing--;
                }
            }
        }

        private Tags() {}

        static String text(int tag) {
            return Integer.toString(tag, Character.MAX_RADIX);
        }
    }

    ClusterScan(ClusterState state) {
        this.state = state;
    }

    void run(Call call) {
        ScanOptions options = ScanOptions.parse(call, 2, ScanOptions.Target.CLUSTER_KEYS);
        if (options == null) {
            return;
        }
        String type = options.type();
        if (type != null && !DataTypes.hasType(type)) {
            call.fail("ERR unknown type name '" + type + "'");
            return;
        }
        if (call.args().is(1, START)) {
            reply(call, ScanOptions.open(call), cursor(Math.max(0, options.slot()), 0), 0);
            return;
        }
        Matcher cursor = CURSOR.matcher(call.args().latin(1));
        int slot = HashSlot.of(call.bytes(1));
        if (!cursor.matches()) {
            call.fail(INVALID);
        } else if (options.slot() >= 0 && options.slot() != slot) {
            call.fail("ERR Cursor slot mismatch with SLOT argument");
        } else {
            try {
                scan(call, options, slot, cursor.group(1).equals(origin) ? Long.parseUnsignedLong(cursor.group(2)) : 0);
            } catch (NumberFormatException tooLarge) {
                call.fail(INVALID);
            }
        }
    }

    /** Continues with the next slots while this shard owns them. */
    private void scan(Call call, ScanOptions options, int firstSlot, long firstPosition) {
        int end = options.slot() < 0 ? HashSlot.COUNT : firstSlot + 1;
        KeyScan step = new KeyScan(call, options);
        int mark = ScanOptions.open(call);
        int slot = firstSlot;
        long position = firstPosition;
        do {
            position = call.db().scanSlot(slot, position, options.count() - step.visited(), step::visit);
            slot += position == 0 ? 1 : 0;
        } while (position == 0
                && slot < end
                && step.visited() < options.count()
                && state.layout().owns(slot)
                && !call.db().isHidden(slot));
        reply(call, mark, slot == end ? START : cursor(slot, position), step.written());
        step.removeExpired();
    }

    private String cursor(int slot, long position) {
        return (position == 0 ? START : origin) + "-{" + Tags.text(Tags.BY_SLOT[slot]) + "}-"
                + Long.toUnsignedString(position);
    }

    private static void reply(Call call, int mark, String cursor, int keys) {
        call.out().closeArray(mark, ByteText.bytes(cursor), keys);
    }
}

package dev.vedette.store.type.hash;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Blob;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.WorkingMemory;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.type.table.PairVisitor;
import dev.vedette.store.type.table.Slice;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * HRANDFIELD: samples hash fields uniformly at random.
 *
 * <p>A positive count returns distinct fields; a negative count samples with replacement. A packed hash is scanned once
 * for any count, because each random access would cost a scan. A hash table is also scanned if a large share of its
 * fields is requested.
 */
final class RandomFields {

    /** A hash with fewer than this factor times the requested count of fields is scanned instead of sampled. */
    private static final int SCAN_FACTOR = 3;

    /** The heap that remembers one sampled field, without its name. */
    private static final int CHOSEN_BYTES = 88;

    private RandomFields() {}

    static void hrandfield(Call call) {
        if (call.argc() == 2) {
            one(call);
            return;
        }
        long count = call.randomCountArg(2);
        if (call.failed()) {
            return;
        }
        boolean withValues = call.argc() > 3;
        if (call.argc() > 4 || withValues && !call.args().is(3, "withvalues")) {
            call.fail(Errors.SYNTAX);
            return;
        }
        if (withValues && Math.abs(count) > Long.MAX_VALUE / 2) {
            call.fail(Errors.OUT_OF_RANGE);
            return;
        }
        HashValue hash = call.read(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        if (hash == null || count == 0) {
            call.out().array(0);
        } else if (count < 0) {
            drawn(new Pairs(call.out(), withValues, -count), hash, -count);
        } else {
            distinct(call, hash, Math.min(count, hash.size()), withValues);
        }
    }

    private static void one(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        if (hash == null) {
            call.out().nil();
            return;
        }
        Replies out = call.out();
        hash.random((field, value, _) -> field.writeTo(out));
    }

    /**
     * Writes field-value pairs, or only the fields. A pair is a nested array in RESP3 and two flat elements in RESP2.
     */
    private static final class Pairs implements PairVisitor {
        private final Replies out;
        private final boolean withValues;

        /** Writes the array header for {@code count} pairs. */
        Pairs(Replies out, boolean withValues, long count) {
            this.out = out;
            this.withValues = withValues;
            out.array(withValues && out.protocol() == 2 ? 2 * count : count);
        }

        /** Returns false once replies are being discarded, so that sampling can stop early. */
        boolean wantsMore() {
            return !out.isMuted();
        }

        @Override
        public void pair(Slice field, Slice value, long expireAt) {
            if (withValues && out.protocol() == 3) {
                out.array(2);
            }
            field.writeTo(out);
            if (withValues) {
                value.writeTo(out);
            }
        }
    }

    /** Writes {@code count} pairs, sampled with replacement. */
    private static void drawn(Pairs out, HashValue hash, long count) {
        if (!hash.isPacked()) {
            for (long i = 0; i < count && out.wantsMore(); i++) {
                hash.random(out);
            }
            return;
        }
        PairIndex index = new PairIndex((int) hash.size());
        hash.forEach(index);
        ThreadLocalRandom random = ThreadLocalRandom.current();
        for (long i = 0; i < count && out.wantsMore(); i++) {
            index.visit(random.nextInt(index.count), out);
        }
    }

    /** The offsets and lengths of a packed hash's pairs, for random access. */
    private static final class PairIndex implements PairVisitor {
        private final int[] at;
        private final Slice drawnField = new Slice();
        private final Slice drawnValue = new Slice();
        private Blob packed = HashValue.EMPTY;
        private int count;

        PairIndex(int size) {
            at = new int[size * 4];
        }

        @Override
        public void pair(Slice field, Slice value, long expireAt) {
            packed = field.blob();
            at[4 * count] = field.at();
            at[4 * count + 1] = field.length();
            at[4 * count + 2] = value.at();
            at[4 * count + 3] = value.length();
            count++;
        }

        void visit(int i, PairVisitor visitor) {
            drawnField.pointAt(packed, at[4 * i], at[4 * i + 1]);
            drawnValue.pointAt(packed, at[4 * i + 2], at[4 * i + 3]);
            visitor.pair(drawnField, drawnValue, -1);
        }
    }

    /** Writes {@code count} distinct pairs. */
    private static void distinct(Call call, HashValue hash, long count, boolean withValues) {
        Pairs pairs = new Pairs(call.out(), withValues, count);
        long size = hash.size();
        if (count == size) {
            hash.forEach(pairs);
        } else if (hash.isPacked()
                || count * SCAN_FACTOR > size
                || !WorkingMemory.isAvailable(call, count * (CHOSEN_BYTES + hash.memoryBytes() / size))) {
            hash.forEach(new Selection(pairs, count, size));
        } else {
            Set<ByteKey> chosen = new HashSet<>();
            PairVisitor unlessChosen = (field, value, expireAt) -> {
                if (chosen.add(new ByteKey(field.toArray()))) {
                    pairs.pair(field, value, expireAt);
                }
            };
            while (chosen.size() < count) {
                hash.random(unlessChosen);
            }
        }
    }

    /** Selection sampling: forwards a uniformly random subset of {@code wanted} pairs in a single pass. */
    private static final class Selection implements PairVisitor {
        private final PairVisitor next;
        private long wanted;
        private long remaining;

        Selection(PairVisitor next, long wanted, long remaining) {
            this.next = next;
            this.wanted = wanted;
            this.remaining = remaining;
        }

        @Override
        public void pair(Slice field, Slice value, long expireAt) {
            if (ThreadLocalRandom.current().nextLong(remaining) < wanted) {
                wanted--;
                next.pair(field, value, expireAt);
            }
            remaining--;
        }
    }
}

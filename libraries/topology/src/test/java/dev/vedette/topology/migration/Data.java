package dev.vedette.topology.migration;

import dev.vedette.topology.SlotSet;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A node's keys after one change of its stream, linked to the states before it. A key is a bit, and belongs to the slot
 * {@code key % SLOTS}.
 */
final class Data {

    static final int SLOTS = 4;
    static final int KEYS = 400;
    static final Data EMPTY = new Data(null, 0, BigInteger.ZERO, BigInteger.ZERO);

    private static final List<BigInteger> MASKS = IntStream.range(0, SLOTS)
            .mapToObj(slot -> IntStream.range(0, KEYS)
                    .filter(key -> key % SLOTS == slot)
                    .mapToObj(Data::key)
                    .reduce(BigInteger.ZERO, BigInteger::or))
            .toList();

    /** One command of a change stream, for the keys of a mask. */
    record Change(Kind kind, BigInteger keys) {}

    enum Kind {
        SET,
        SET_WITH_TTL,
        PERSIST,
        DELETE
    }

    final @Nullable Data previous;
    final long offset;
    final BigInteger keys;
    /** The keys with a TTL, any of which may expire at any time. */
    final BigInteger expiring;

    private Data(@Nullable Data previous, long offset, BigInteger keys, BigInteger expiring) {
        this.previous = previous;
        this.offset = offset;
        this.keys = keys;
        this.expiring = expiring;
    }

    static BigInteger key(int key) {
        return BigInteger.ONE.shiftLeft(key);
    }

    static BigInteger mask(int slot) {
        return MASKS.get(slot);
    }

    static BigInteger mask(SlotSet slots) {
        return slots.bits().stream().mapToObj(Data::mask).reduce(BigInteger.ZERO, BigInteger::or);
    }

    Data apply(Change change) {
        BigInteger changed = change.keys();
        return switch (change.kind()) {
            case SET -> new Data(this, offset + 1, keys.or(changed), expiring.andNot(changed));
            case SET_WITH_TTL -> new Data(this, offset + 1, keys.or(changed), expiring.or(changed));
            case PERSIST -> new Data(this, offset + 1, keys, expiring.andNot(changed));
            case DELETE -> new Data(this, offset + 1, keys.andNot(changed), expiring.andNot(changed));
        };
    }

    Data upTo(long wanted) {
        Data data = this;
        while (data.offset > wanted) {
            data = Objects.requireNonNull(data.previous);
        }
        return data;
    }

    boolean startsWith(Data other) {
        return upTo(other.offset).equals(other);
    }
}

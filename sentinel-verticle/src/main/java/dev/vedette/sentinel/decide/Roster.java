package dev.vedette.sentinel.decide;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A small immutable map that keeps insertion order and derives each key from its value. Lookup is a linear scan: a
 * sentinel monitors only tens of instances, so copying one array per change is cheaper than a persistent tree.
 *
 * @param <K> key type, compared with {@code equals}
 * @param <V> value type
 */
public final class Roster<K, V> implements Iterable<V> {

    private final Function<V, K> key;
    private final Object[] values;

    private Roster(Function<V, K> key, Object[] values) {
        this.key = key;
        this.values = values;
    }

    /** Returns an empty roster that derives keys with the given function. */
    public static <K, V> Roster<K, V> by(Function<V, K> key) {
        return new Roster<>(key, new Object[0]);
    }

    public int size() {
        return values.length;
    }

    /** Returns the value at this index, in insertion order. */
    @SuppressWarnings("unchecked")
    public V at(int index) {
        return (V) values[index];
    }

    /** Returns the value with this key, or null. */
    public @Nullable V get(K wanted) {
        int index = indexOf(wanted);
        return index < 0 ? null : at(index);
    }

    public boolean has(K wanted) {
        return indexOf(wanted) >= 0;
    }

    /** Returns a copy in which the value replaces the one with the same key, or is appended. */
    @SuppressWarnings("ReferenceEquality")
    public Roster<K, V> with(V value) {
        int index = indexOf(key.apply(value));
        if (index >= 0 && values[index] == value) {
            return this;
        }
        Object[] copy = index < 0 ? Arrays.copyOf(values, values.length + 1) : values.clone();
        copy[index < 0 ? values.length : index] = value;
        return new Roster<>(key, copy);
    }

    /** Returns a copy without the value that has this key. */
    public Roster<K, V> without(K gone) {
        int index = indexOf(gone);
        if (index < 0) {
            return this;
        }
        Object[] copy = new Object[values.length - 1];
        System.arraycopy(values, 0, copy, 0, index);
        System.arraycopy(values, index + 1, copy, index, copy.length - index);
        return new Roster<>(key, copy);
    }

    private int indexOf(K wanted) {
        for (int i = 0; i < values.length; i++) {
            if (key.apply(at(i)).equals(wanted)) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public Iterator<V> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < values.length;
            }

            @Override
            public V next() {
                if (next >= values.length) {
                    throw new NoSuchElementException();
                }
                return at(next++);
            }
        };
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Roster<?, ?> that && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return Arrays.toString(values);
    }
}

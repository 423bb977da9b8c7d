package dev.vedette.store.command;

import dev.vedette.commands.LongArgument;
import dev.vedette.keyspace.IncomingString;
import dev.vedette.keyspace.StringValue;
import java.lang.foreign.MemorySegment;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A long argument in the pages of a string value. If a handler needs it as one array, it moves to a reused array. */
@ApiStatus.Internal
public final class PagedArgument implements LongArgument {

    private final IncomingString pages;
    private final ArgumentArrays arrays;
    private byte @Nullable [] array;
    private int owners = 1;

    PagedArgument(IncomingString pages, ArgumentArrays arrays) {
        this.pages = pages;
        this.arrays = arrays;
    }

    /** Returns an empty argument on the Java heap, for a parser without a keyspace. It needs no release. */
    public static PagedArgument onHeap(int length) {
        return new PagedArgument(new IncomingString(null, length), new ArgumentArrays());
    }

    /** Appends the next bytes, at least one. */
    public void append(MemorySegment bytes) {
        pages.append(bytes);
    }

    /** Returns whether {@link #store} is possible. */
    public boolean hasPages() {
        return array == null;
    }

    /** See {@link IncomingString#store}. */
    public StringValue store() {
        return pages.store();
    }

    @Override
    public int length() {
        return pages.length();
    }

    @Override
    public void read(int at, byte[] to, int offset, int count) {
        if (array == null) {
            pages.read(at, to, offset, count);
        } else {
            System.arraycopy(array, at, to, offset, count);
        }
    }

    @Override
    public byte[] array() {
        if (array == null) {
            byte[] whole = arrays.take(length());
            pages.read(0, whole, 0, length());
            pages.close();
            array = whole;
        }
        return array;
    }

    @Override
    public void retain() {
        owners++;
    }

    @Override
    public void release() {
        if (--owners != 0) {
            return;
        }
        if (array == null) {
            pages.close();
        } else {
            arrays.giveBack(array);
            array = null;
        }
    }
}

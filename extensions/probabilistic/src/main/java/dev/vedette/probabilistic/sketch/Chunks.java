package dev.vedette.probabilistic.sketch;

import dev.vedette.commands.Args;
import dev.vedette.store.extension.CommandWriter;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.syntax.ByteText;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * SCANDUMP and LOADCHUNK. The header has the iterator 1. Every other chunk is a range of one sub-filter, and its iterator
 * is one more than the offset of its end in the concatenated sub-filters.
 */
public final class Chunks {

    public static final long HEADER_ITERATOR = 1;

    private static final int REPLY_BYTES_MAX = 4 << 20;
    private static final int REWRITE_BYTES_MAX = 256 << 10;

    private record Position(SketchBytes array, int at) {}

    private Chunks() {}

    /** Replies with the chunk that follows the iterator. Returns false, without a reply, if there is none. */
    public static boolean reply(ReplyWriter out, ChunkedFilter filter, long iterator) {
        Position from = locate(filter, iterator - HEADER_ITERATOR);
        if (iterator != 0 && from == null) {
            return false;
        }
        byte[] chunk = from == null
                ? filter.header()
                : from.array.range(from.at, Math.min(REPLY_BYTES_MAX, from.array.length() - from.at));
        out.array(2);
        out.integer(from == null ? HEADER_ITERATOR : iterator + chunk.length);
        out.bulk(chunk);
        return true;
    }

    /** Copies the chunk at argument 3 into the filter. Returns false, without a change, if it does not fit. */
    public static boolean load(Args args, ChunkedFilter filter, long iterator) {
        int count = args.length(3);
        Position to = iterator > count ? locate(filter, iterator - count - HEADER_ITERATOR) : null;
        if (to == null || count > to.array.length() - to.at) {
            return false;
        }
        to.array.put(to.at, args.array(3), args.offset(3), count);
        return true;
    }

    /** Writes the LOADCHUNK commands that recreate the filter. Long runs of zeros are left out. */
    public static void rewrite(String command, byte[] key, ChunkedFilter filter, CommandWriter out) throws IOException {
        byte[] name = ByteText.bytes(command);
        out.command(name, key, ByteText.bytes(Long.toString(HEADER_ITERATOR)), filter.header());
        long start = HEADER_ITERATOR;
        for (SketchBytes array : filter.arrays()) {
            for (int at = array.nextNonZero(0); at < array.length(); at = array.nextNonZero(at)) {
                byte[] chunk = array.range(at, Math.min(REWRITE_BYTES_MAX, array.length() - at));
                at += chunk.length;
                out.command(name, key, ByteText.bytes(Long.toString(start + at)), chunk);
            }
            start += array.length();
        }
    }

    private static @Nullable Position locate(ChunkedFilter filter, long offset) {
        if (offset < 0) {
            return null;
        }
        long rest = offset;
        for (SketchBytes array : filter.arrays()) {
            if (rest < array.length()) {
                return new Position(array, (int) rest);
            }
            rest -= array.length();
        }
        return null;
    }
}

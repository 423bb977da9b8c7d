package dev.vedette.store.load;

import dev.vedette.commands.Args;
import dev.vedette.store.command.feed.CommandFeed;
import dev.vedette.store.command.feed.RequestParser;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Distinguishes the tail that a power loss leaves in an AOF from other malformed bytes. Used by the loader and the tools. */
public final class TornWrite {

    private static final int BLOCK_BYTES = 64 * 1024;
    /** A longer damaged tail cannot come from one torn write. */
    private static final long TORN_BYTES_MAX = 1 << 30;

    private TornWrite() {}

    /**
     * Returns whether the file ends in zeros, and is well-formed from the offset up to those zeros. Some file systems leave such a
     * tail after a power loss, when they had already extended the file. Blocks, so it must not run on the event loop.
     *
     * @param offset the start of the command or transaction that is malformed
     */
    public static boolean startsAt(FileChannel file, long offset) throws IOException {
        long end = endBeforeZeros(file, offset);
        if (end == file.size() || end - offset > TORN_BYTES_MAX) {
            return false;
        }
        byte[] tail = read(file, offset, end);
        RequestParser parser = new RequestParser(new CommandFeed.Limits(true));
        for (int at = 0; ; at = parser.next()) {
            RequestParser.Found found = parser.parse(tail, at, tail.length, new Args());
            if (found == RequestParser.Found.MORE || found == RequestParser.Found.BROKEN) {
                return found == RequestParser.Found.MORE;
            }
        }
    }

    private static long endBeforeZeros(FileChannel file, long from) throws IOException {
        long end = file.size();
        while (end > from) {
            byte[] block = read(file, Math.max(from, end - BLOCK_BYTES), end);
            for (int i = block.length - 1; i >= 0; i--, end--) {
                if (block[i] != 0) {
                    return end;
                }
            }
        }
        return end;
    }

    private static byte[] read(FileChannel file, long from, long to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) (to - from));
        while (bytes.hasRemaining()) {
            if (file.read(bytes, from + bytes.position()) < 0) {
                throw new EOFException("the file was truncated while it was read");
            }
        }
        return bytes.array();
    }
}

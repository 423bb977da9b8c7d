package dev.vedette.launcher.toolhost;

import dev.vedette.commands.Args;
import dev.vedette.store.command.feed.RequestParser;
import dev.vedette.tools.host.AofCommands;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads the commands and annotations of an AOF file without executing them, using the server's own parser. Holds one command
 * in memory at a time. Blocks; not thread-safe.
 */
final class AofReader implements AofCommands {

    private static final int BUFFER_BYTES = 256 * 1024;
    /** The parser consumes long commands piece by piece, so only an annotation can fill the buffer. */
    private static final int ANNOTATION_BYTES_MAX = 16 << 20;

    private static final RequestParser.Limits UNLIMITED = new RequestParser.Limits() {
        @Override
        public long bulkBytesMax() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean isUnauthenticated() {
            return false;
        }

        @Override
        public boolean isFile() {
            return true;
        }
    };

    private final FileChannel file;
    private final RequestParser parser = new RequestParser(UNLIMITED);
    private final Args args = new Args();
    private byte[] buffer = new byte[BUFFER_BYTES];
    private long bufferOffset;
    private int position;
    private int limit;
    private long itemOffset;
    private String text = "";

    /** Starts at the given offset. The caller closes the file. */
    AofReader(FileChannel file, long offset) {
        this.file = file;
        this.bufferOffset = offset;
    }

    @Override
    public Item next() throws IOException {
        itemOffset = endOffset();
        while (true) {
            int from = position;
            RequestParser.Found found = parser.parse(buffer, from, limit, args);
            position = parser.next();
            switch (found) {
                case COMMAND -> {
                    return Item.COMMAND;
                }
                case NOTHING -> {
                    text = new String(buffer, from, position - from, StandardCharsets.ISO_8859_1).strip();
                    return Item.ANNOTATION;
                }
                case BROKEN, REFUSED -> {
                    text = parser.error().replace("ERR Protocol error: ", "");
                    return Item.MALFORMED;
                }
                case MORE -> {
                    if (limit - position >= ANNOTATION_BYTES_MAX) {
                        text = "annotation without a line end";
                        return Item.MALFORMED;
                    }
                    if (!fill()) {
                        return bufferOffset + limit == itemOffset ? Item.END : Item.TRUNCATED;
                    }
                }
            }
        }
    }

    private boolean fill() throws IOException {
        System.arraycopy(buffer, position, buffer, 0, limit - position);
        bufferOffset += position;
        limit -= position;
        position = 0;
        if (limit == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * buffer.length);
        }
        int count = file.read(ByteBuffer.wrap(buffer, limit, buffer.length - limit), bufferOffset + limit);
        limit += Math.max(0, count);
        return count > 0;
    }

    @Override
    public long offset() {
        return itemOffset;
    }

    @Override
    public long endOffset() {
        return bufferOffset + position;
    }

    @Override
    public Args args() {
        return parser.args(args);
    }

    @Override
    public String text() {
        return text;
    }
}

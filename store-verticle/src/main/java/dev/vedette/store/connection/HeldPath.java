package dev.vedette.store.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Buffers calls while a socket is moving between event loops, and replays them when it has arrived. */
final class HeldPath implements SocketPath {

    private final List<Consumer<SocketPath>> calls = new ArrayList<>();
    private long heldBytes;

    void replayTo(SocketPath path) {
        // Iterate by index: a call can trigger a channel event that appends to the list.
        for (int i = 0; i < calls.size(); i++) {
            calls.get(i).accept(path);
        }
    }

    @Override
    public void write(byte[] bytes, int length) {
        hold(Arrays.copyOf(bytes, length));
    }

    /** Copies the piece, because the calls are never replayed if the socket closes during its move. */
    @Override
    public void write(ByteBuf piece) {
        try {
            hold(ByteBufUtil.getBytes(piece));
        } finally {
            piece.release();
        }
    }

    private void hold(byte[] bytes) {
        heldBytes += bytes.length;
        calls.add(path -> path.write(Unpooled.wrappedBuffer(bytes)));
    }

    @Override
    public void flush() {
        calls.add(SocketPath::flush);
    }

    @Override
    public long unsentBytes() {
        return heldBytes;
    }

    /** Does nothing, because the connection checks writability when the socket arrives. */
    @Override
    public void awaitWritable() {}

    /** Does nothing, because the connection restores this setting when the socket arrives. */
    @Override
    public void setReading(boolean reading) {}

    @Override
    public void closeAfterWrites() {
        calls.add(SocketPath::closeAfterWrites);
    }

    @Override
    public void halfCloseAfterWrites() {
        calls.add(SocketPath::halfCloseAfterWrites);
    }

    @Override
    public void hangUp() {
        calls.add(SocketPath::hangUp);
    }
}

package dev.vedette.store.connection;

import dev.vedette.store.command.Command;
import dev.vedette.store.session.Session;
import dev.vedette.wire.resp.RespEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands that a client sends, in order, for as long as nothing holds it up. Thread: the store's event loop.
 *
 * <p>Bytes are parsed where they were read. Only what is left over (an incomplete command, or commands behind one that waits) is
 * kept, in an array of the client's own.
 */
final class ClientInput {

    private static final byte[] NONE = new byte[0];
    /** When so many bytes of replies have gathered while commands run, they leave for the channel. */
    private static final int GATHERED_BYTES = 64 * 1024;

    private final Clients clients;
    private final ClientConnection connection;
    private final Session client;
    private final ClientOutput output;
    private final Limits limits;
    private final RequestParser parser;

    private byte[] input = NONE;
    private int inputLength;
    /** What has come in the midst of a command, while the event loop had a turn there. */
    private byte[] meanwhile = NONE;

    /** While a batch is being run: where it is, so that a hand-over can take what is left of it. */
    private byte[] batch = NONE;

    private int batchAt;
    private int batchEnd;
    private boolean running;
    private boolean paused;
    /** Commands run in a task, not while the event loop hands out what sockets have brought. */
    private boolean inTask;

    private boolean movingToTask;
    private boolean resuming;
    /** The socket is closed or handed over. */
    private boolean ended;
    /** The peer has ended its output behind commands that are about to run. */
    private boolean endsAfterInput;

    ClientInput(Clients clients, ClientConnection connection, Session client, ClientOutput output) {
        this.clients = clients;
        this.connection = connection;
        this.client = client;
        this.output = output;
        this.limits = new Limits(clients, client);
        this.parser = new RequestParser(limits);
    }

    /** How large requests may be: smaller before the client has logged in. */
    private record Limits(Clients clients, Session client) implements RequestParser.Limits {

        @Override
        public long bulkBytesMax() {
            return clients.server().settings.protoMaxBulkLen;
        }

        @Override
        public boolean hasRoomFor(long bytes) {
            return clients.server().clientMemory.hasRoomFor(bytes);
        }

        @Override
        public boolean isStranger() {
            return !client.authenticated && clients.users().loginRequired();
        }
    }

    // ------------------------------------------------------------------ receiving

    /** The socket has brought that, on this loop. */
    void received(ByteBuf bytes) {
        int length = bytes.readableBytes();
        if (!admits(length)) {
            return;
        }
        if (inputLength == 0 && !isHeldUp()) {
            byte[] scratch = clients.scratch(length);
            bytes.readBytes(scratch, 0, length);
            run(scratch, 0, length, null);
        } else {
            append(bytes);
        }
    }

    /** An I/O loop has read that. */
    void received(ParsedRead read) {
        int length = read.end() - read.from();
        if (!admits(length)) {
            return;
        }
        clients.server().stats.ioThreadedReads++;
        if (inputLength == 0 && !isHeldUp()) {
            run(read.array(), read.from(), read.end(), read);
        } else {
            append(Unpooled.wrappedBuffer(read.array(), read.from(), length));
        }
        output.flushWithChanges();
    }

    /** Counts a read, unless the client is closing; closes it if the read exceeds client-query-buffer-limit. */
    private boolean admits(int length) {
        if (ended || client.closing) {
            return false;
        }
        clients.server().stats.netInputBytes += length;
        clients.server().stats.totalReadsProcessed++;
        long total = (long) inputLength + meanwhile.length + length;
        if (total + parser.heldBytes() > clients.server().settings.queryBufferLimitBytes
                || total > Integer.MAX_VALUE - 16) {
            clients.log(
                    Level.WARNING,
                    "Closing client that reached max query buffer length: id=" + client.id() + " addr="
                            + connection.remoteAddress());
            connection.closeNow();
            return false;
        }
        return true;
    }

    /** Puts bytes behind those that have not run yet. */
    private void append(ByteBuf bytes) {
        int length = bytes.readableBytes();
        if (running) {
            int held = meanwhile.length;
            meanwhile = Arrays.copyOf(meanwhile, held + length);
            bytes.readBytes(meanwhile, held, length);
            return;
        }
        int total = inputLength + length;
        if (input.length < total) {
            input = Arrays.copyOf(input, (int) Math.max(total, Math.min(Integer.MAX_VALUE - 16, input.length * 2L)));
        }
        bytes.readBytes(input, inputLength, length);
        inputLength = total;
        runInput();
    }

    private void runInput() {
        if (inputLength > 0 && !isHeldUp()) {
            byte[] held = input;
            int length = inputLength;
            input = NONE;
            inputLength = 0;
            run(held, 0, length, null);
        }
    }

    private boolean isHeldUp() {
        return running
                || paused
                || output.isBehindDisk()
                || client.isBlocked()
                || client.closing
                || output.isBackedUp();
    }

    // ------------------------------------------------------------------ running

    /** Runs the commands in those bytes; keeps what is left. */
    private void run(byte[] bytes, int from, int end, @Nullable ParsedRead read) {
        clients.server().tick();
        client.lastInteractionMillis = clients.server().nowMillis();
        running = true;
        batch = bytes;
        batchAt = from;
        batchEnd = end;
        if (client.replies().length() == 0 && !client.replies().isBorrowing()) {
            client.replies().borrow(clients.borrowReplyArray());
        }
        Lookahead ahead = clients.borrowLookahead();
        clients.dispatcher().beginRun();
        try {
            while (!ended && !client.closing && !client.isBlocked() && !output.isBackedUp() && step(ahead, read)) {
                if (client.replies().length() > GATHERED_BYTES
                        || !client.replies().lent().isEmpty()) {
                    output.send();
                }
            }
        } finally {
            running = false;
            batch = NONE;
            clients.dispatcher().endRun();
            ahead.clear(read == null ? clients.scratch(0) : bytes);
            clients.giveBack(ahead);
            // A transport may read from many connections before it says of the first that the read is complete.
            output.send();
            output.giveBackReplyArray();
        }
        if (ended) {
            return;
        }
        keep(bytes, batchAt, end);
        output.readOn();
    }

    /** Runs the next command; false when there is none that could run now. */
    private boolean step(Lookahead ahead, @Nullable ParsedRead read) {
        if (!ahead.next()) {
            RequestParser.Found found = read != null && canUse(read)
                    ? ahead.fill(read, batchAt)
                    : ahead.fill(parser, batch, batchAt, batchEnd);
            if (found != RequestParser.Found.COMMAND) {
                batchAt = parser.next();
                return noCommand(found);
            }
            ahead.warm(clients.server().keyspace.database(client.database));
            ahead.next();
        }
        int start = ahead.start();
        batchAt = ahead.end();
        Command command = ahead.command(clients.server().commands);
        boolean done = !connection.waitsForSocket(command)
                && clients.dispatcher()
                        .dispatch(
                                client,
                                command,
                                ahead.args(),
                                ahead.isCanonical() ? batch : null,
                                start,
                                batchAt - start);
        connection.commandEnded();
        if (!done) {
            pause(start, ahead);
            if (movingToTask) {
                movingToTask = false;
                clients.dispatcher().scripts().whenReady(this::resume);
            }
        }
        return done;
    }

    /** Whether the I/O loop has parsed the next command as this connection's parser would. */
    private boolean canUse(ParsedRead read) {
        if (parser.holdsPart() || limits.isStranger()) {
            read.skipCommands();
        }
        return read.hasCommand();
    }

    private boolean noCommand(RequestParser.Found found) {
        if (found == RequestParser.Found.BROKEN) {
            client.replies().error(parser.error());
            clients.server().stats.countError(parser.error());
            clients.log(
                    Level.DEBUG,
                    "Protocol error (" + parser.error() + ") from client id=" + client.id() + " addr="
                            + connection.remoteAddress());
            batchAt = batchEnd;
            connection.closeAfterFlush();
        }
        return found == RequestParser.Found.NOTHING;
    }

    /** The client is paused: the command that it just sent is for later. */
    private void pause(int start, Lookahead ahead) {
        paused = true;
        if (!ahead.cameInPieces()) {
            batchAt = start;
        } else {
            // It came in pieces: its bytes are gone, but it can be written again.
            byte[] again = RespEncoder.commandBytes(ahead.args().toArrays());
            byte[] joined = Arrays.copyOf(again, again.length + batchEnd - batchAt);
            System.arraycopy(batch, batchAt, joined, again.length, batchEnd - batchAt);
            input = joined;
            inputLength = joined.length;
            batchAt = batchEnd;
        }
    }

    private void keep(byte[] bytes, int from, int end) {
        if (from < end) {
            boolean own = bytes != clients.scratch(0);
            input = own && from == 0 ? bytes : Arrays.copyOfRange(bytes, from, end);
            inputLength = end - from;
        }
        if (meanwhile.length > 0) {
            byte[] more = meanwhile;
            meanwhile = NONE;
            input = Arrays.copyOf(input, inputLength + more.length);
            System.arraycopy(more, 0, input, inputLength, more.length);
            inputLength += more.length;
            runLater();
        }
    }

    // ------------------------------------------------------------------ going on later

    void resume() {
        paused = false;
        runLater();
    }

    private void runLater() {
        if (!resuming) {
            resuming = true;
            clients.later(this::runInTask);
        }
    }

    private void runInTask() {
        resuming = false;
        if (ended || running) {
            return;
        }
        inTask = true;
        try {
            runInput();
        } finally {
            inTask = false;
        }
        if (!ended) {
            output.flushWithChanges();
            output.readOn();
        }
        if (endsAfterInput) {
            endsAfterInput = false;
            connection.inputEnded();
        }
    }

    boolean isInTask() {
        return inTask;
    }

    boolean moveToTask() {
        movingToTask = !inTask || !clients.dispatcher().scripts().isReady();
        return movingToTask;
    }

    boolean isRunning() {
        return running;
    }

    /** Runs the commands that have waited, if any, without ending a pause. */
    void goOn() {
        if (inputLength > 0) {
            runLater();
        }
    }

    // ------------------------------------------------------------------ the end

    /** Whether commands are about to run. If so, {@link ClientConnection#inputEnded} is called again behind them. */
    boolean defersEnd() {
        endsAfterInput = inputLength > 0 && (resuming || output.isBehindDisk());
        return endsAfterInput;
    }

    /** Runs nothing more, and returns the bytes behind the running command. */
    byte[] handOver() {
        ended = true;
        return Arrays.copyOfRange(batch, batchAt, batchEnd);
    }

    void close() {
        ended = true;
        input = NONE;
        inputLength = 0;
        meanwhile = NONE;
        parser.reset();
    }

    // ------------------------------------------------------------------ memory

    void releaseBuffer() {
        if (inputLength == 0) {
            input = NONE;
        }
    }

    long pendingBytes() {
        return inputLength + meanwhile.length + parser.heldBytes();
    }

    long heldBytes() {
        return input.length + meanwhile.length + parser.memoryBytes();
    }
}

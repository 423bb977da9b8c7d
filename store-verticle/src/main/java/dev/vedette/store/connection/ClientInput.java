package dev.vedette.store.connection;

import dev.vedette.commands.Args;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.PagedArgument;
import dev.vedette.store.command.feed.Lookahead;
import dev.vedette.store.command.feed.ParsedRead;
import dev.vedette.store.command.feed.RequestParser;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.lang.System.Logger.Level;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parses one client's input and runs its commands in order, until the client is blocked, paused or under backpressure.
 * Thread: the store's event loop.
 *
 * <p>Input is parsed in the shared read buffer. Only leftovers, such as an incomplete command or commands behind a
 * blocked one, are copied to an array from {@link InputArrays}. A long argument goes from the socket's buffer straight to
 * its {@link PagedArgument}.
 *
 * <p>Invariant: every complete command that arrived before the end of input runs, up to the first that is blocked or paused.
 */
final class ClientInput {

    private static final byte[] NONE = new byte[0];
    /** While a pipeline runs, its replies are written to the channel whenever this many bytes have accumulated. */
    private static final int GATHERED_BYTES = 64 * 1024;

    private static final int LONG_COMMAND_BYTES = 32 * 1024;

    /** A longer input array grows in smaller steps, because its capacity counts towards maxmemory-clients. */
    private static final int DOUBLED_BYTES_MAX = 2 << 20;
    /** Spare capacity for the arguments that follow a long one, such as EX 3600. */
    private static final int OPTIONS_BYTES = 256;

    final ReadSizes readSizes;

    private final Clients clients;
    private final ClientConnection connection;
    private final Session client;
    private final ClientOutput output;
    private final Limits limits;
    private final RequestParser parser;

    private byte[] input = NONE;
    private int inputLength;
    /** The bytes after {@link #input} that arrived while no command could run, or null if there are none. */
    private @Nullable ByteQueue backlog;

    /** A gathered command that was postponed. It precedes {@link #input}. */
    private @Nullable Args postponed;

    /** The part of the current read that follows the batch. */
    private ByteBuf unread = Unpooled.EMPTY_BUFFER;

    /** The batch being run and the position in it, so that a socket handover can take the unprocessed rest. */
    private byte[] batch = NONE;

    private int batchAt;
    private int batchEnd;
    private boolean running;
    private boolean paused;
    /** Whether commands are running in an event-loop task instead of an I/O handler. */
    private boolean inTask;

    private boolean movingToTask;
    private boolean resuming;
    /** Whether the backlog continues in the next event-loop iteration. */
    private boolean yielding;
    /** Whether the connection has been closed or handed over. */
    private boolean ended;
    /** Whether no more input will arrive. */
    private boolean complete;

    ClientInput(Clients clients, ClientConnection connection, Session client, ClientOutput output) {
        this.clients = clients;
        this.connection = connection;
        this.client = client;
        this.output = output;
        this.readSizes = new ReadSizes(clients.readBuffers);
        this.limits = new Limits(clients, client);
        this.parser = new RequestParser(limits);
    }

    /** The request size limits, which are lower until the client has authenticated. */
    private record Limits(Clients clients, Session client) implements RequestParser.Limits {

        @Override
        public long bulkBytesMax() {
            return clients.instance.settings().protoMaxBulkLen;
        }

        @Override
        public int contiguousBytesMax() {
            return InputArrays.ARRAY_BYTES_MAX;
        }

        @Override
        public int pagedBytesMin(Args head) {
            return clients.dispatcher.longRequests().pagedBytesMin(head, client.inTransaction());
        }

        @Override
        public PagedArgument newArgument(int length) {
            return clients.dispatcher.longRequests().newArgument(length);
        }

        @Override
        public @Nullable String refusal(Args head, long totalBytes, long missingBytes) {
            return clients.dispatcher.longRequests().refusal(head, totalBytes, missingBytes);
        }

        @Override
        public boolean isUnauthenticated() {
            return !client.isAuthenticated() && clients.users.loginRequired();
        }
    }

    // ------------------------------------------------------------------ receiving

    /** Handles bytes read on the store's own loop. */
    void received(ByteBuf bytes) {
        if (admits(bytes.readableBytes())) {
            accept(bytes);
        }
    }

    /** Handles bytes that an I/O loop has read and pre-parsed. */
    void received(ParsedRead read) {
        int length = read.end() - read.from();
        if (!admits(length)) {
            return;
        }
        clients.stats.increment(Counter.IO_THREADED_READS);
        if (!hasPending() && !isHeldUp() && !parser.awaitsLongArgument()) {
            run(read.array(), read.from(), read.end(), read);
        } else {
            accept(Unpooled.wrappedBuffer(read.array(), read.from(), length));
        }
        output.flush();
    }

    /**
     * Counts a read and returns whether to process it. Disconnects the client if it would exceed
     * client-query-buffer-limit.
     */
    private boolean admits(int length) {
        if (ended || client.isClosing()) {
            return false;
        }
        clients.stats.add(Counter.NET_INPUT_BYTES, length);
        client.traffic.received(length);
        clients.stats.increment(Counter.TOTAL_READS_PROCESSED);
        // Backpressure bounds the backlog, except that of a blocked or paused client.
        long countedBytes =
                pendingBytes() - (backlog == null || clients.dispatcher.withdrawsOnClose(client) ? 0 : backlogBytes());
        if (countedBytes + length > clients.instance.settings().queryBufferLimitBytes) {
            clients.stats.increment(Counter.INPUT_LIMIT_DISCONNECTIONS);
            clients.log(
                    Level.WARNING,
                    "Closing client that reached max query buffer length: id=" + client.id() + " addr="
                            + connection.remoteAddress());
            connection.closeNow();
            return false;
        }
        return true;
    }

    private void accept(ByteBuf bytes) {
        if (backlog == null && !isHeldUp()) {
            consume(bytes);
            return;
        }
        if (backlog == null) {
            backlog = new ByteQueue();
        }
        byte[] copy = ByteBufUtil.getBytes(bytes);
        backlog.add(copy, 0, copy.length);
        if (!running) {
            runBacklog();
            checkMemory();
        }
        backlogChanged();
    }

    private void backlogChanged() {
        if (!ended) {
            output.backpressure.requestsWait(backlogBytes());
        }
    }

    /** Runs the next slice of the backlog. Other clients are served before the rest, as they are between two reads. */
    private void runBacklog() {
        if (backlog != null && !isHeldUp()) {
            byte[] next = backlog.take(clients.scratch.length);
            if (backlog.size() == 0) {
                backlog = null;
            }
            consume(Unpooled.wrappedBuffer(next));
        }
        if (backlog != null && !isHeldUp() && !yielding) {
            yielding = true;
            clients.afterIo(() -> {
                yielding = false;
                runPending();
            });
        }
    }

    /** Runs the commands in the bytes, and keeps the rest. */
    private void consume(ByteBuf bytes) {
        unread = bytes;
        try {
            while (bytes.isReadable() && !ended && !client.isClosing()) {
                if (inputLength > 0 || isHeldUp()) {
                    append(bytes);
                    runInput();
                } else if (parser.awaitsLongArgument()) {
                    fillLongArgument(bytes);
                } else {
                    int count = Math.min(bytes.readableBytes(), clients.scratch.length);
                    bytes.readBytes(clients.scratch, 0, count);
                    run(clients.scratch, 0, count, null);
                }
            }
        } finally {
            unread = Unpooled.EMPTY_BUFFER;
        }
    }

    private void fillLongArgument(ByteBuf bytes) {
        markActive();
        bytes.skipBytes(parser.fill(MemorySegment.ofBuffer(bytes.nioBuffer())));
        readSizes.received(parser.heldBytes(), 1);
        checkMemory();
    }

    private void markActive() {
        clients.instance.clock.tick();
        client.touch(clients.instance.clock.nowMillis());
        clients.memory.clients.setActive(client);
    }

    private void checkMemory() {
        if (!ended) {
            clients.memory.clients.check(client);
        }
    }

    private static byte[] joined(byte[] first, ByteBuf second) {
        byte[] both = Arrays.copyOf(first, first.length + second.readableBytes());
        second.readBytes(both, first.length, second.readableBytes());
        return both;
    }

    /** Appends as many bytes to the pending input as fit, after growing its array if that is full. */
    private void append(ByteBuf bytes) {
        boolean grows = inputLength == input.length;
        if (grows) {
            int step = inputLength < DOUBLED_BYTES_MAX ? Math.max(inputLength, bytes.readableBytes()) : inputLength / 4;
            long wanted = Math.max(capacityFor(inputLength), (long) inputLength + step);
            byte[] full = input;
            input = clients.inputArrays.take((int) Math.min(wanted, Integer.MAX_VALUE - 16));
            System.arraycopy(full, 0, input, 0, inputLength);
            clients.inputArrays.giveBack(full);
        }
        int count = Math.min(bytes.readableBytes(), input.length - inputLength);
        bytes.readBytes(input, inputLength, count);
        inputLength += count;
        if (grows) {
            // One read may complete the command, so a check after it would miss this array.
            clients.memory.clients.check(client);
        }
    }

    /** Returns the array length for pending input. Only a long argument gets capacity in advance. */
    private int capacityFor(int length) {
        int wanted = parser.capacityWanted(length);
        return wanted > length && wanted > LONG_COMMAND_BYTES ? wanted + OPTIONS_BYTES : length;
    }

    @SuppressWarnings("ReferenceEquality")
    private void runInput() {
        if ((inputLength > 0 || postponed != null) && !isHeldUp()) {
            byte[] held = input;
            int length = inputLength;
            input = NONE;
            inputLength = 0;
            run(held, 0, length, null);
            if (input != held) {
                clients.inputArrays.giveBack(held);
            }
        }
    }

    private boolean hasPending() {
        return inputLength > 0 || postponed != null || backlog != null;
    }

    private boolean isHeldUp() {
        return running || paused || output.pausesCommands() || client.isBlocked() || client.isClosing();
    }

    // ------------------------------------------------------------------ running

    /** Runs the commands in the byte range and keeps the unprocessed rest. */
    private void run(byte[] bytes, int from, int end, @Nullable ParsedRead read) {
        markActive();
        long earlierBytes = parser.memoryBytes();
        running = true;
        output.beginRun();
        batch = bytes;
        batchAt = from;
        batchEnd = end;
        if (client.replies().output().canBorrow()) {
            client.replies().output().borrow(clients.borrowReplyArray());
        }
        Lookahead ahead = clients.borrowLookahead();
        clients.dispatcher.runner().beginRun();
        int commands = 0;
        try {
            while (!ended
                    && !client.isClosing()
                    && !client.isBlocked()
                    && !output.backpressure.pausesCommands()
                    && step(ahead, read)) {
                commands++;
                if (client.replies().length() > GATHERED_BYTES) {
                    output.send();
                }
            }
        } finally {
            running = false;
            batch = NONE;
            clients.dispatcher.runner().endRun();
            ahead.clear(read == null ? clients.scratch : bytes);
            clients.giveBack(ahead);
            // Write now: the transport may read from many other connections before it calls channelReadComplete for
            // this one.
            output.send();
            output.giveBackReplyArray();
        }
        if (ended) {
            return;
        }
        readSizes.received(earlierBytes + end - from, Math.max(1, commands));
        keep(bytes, batchAt, end);
    }

    /** Runs the next command. Returns false if none can run now. */
    private boolean step(Lookahead ahead, @Nullable ParsedRead read) {
        if (postponed != null) {
            return runGathered(postponed);
        }
        if (!ahead.next()) {
            RequestParser.Found found = read != null && canUse(read)
                    ? ahead.fill(read, batchAt)
                    : ahead.fill(parser, batch, batchAt, batchEnd);
            if (found != RequestParser.Found.COMMAND) {
                batchAt = parser.next();
                return noCommand(found);
            }
            ahead.prefetch(clients.dataset.keyspace.database(client.database()));
            ahead.next();
        }
        int start = ahead.start();
        batchAt = ahead.end();
        if (ahead.isGathered()) {
            return runGathered(ahead.args());
        }
        boolean done =
                dispatch(ahead.command(clients.commands), ahead.args(), ahead.isCanonical() ? batch : null, start);
        if (!done) {
            batchAt = start;
        }
        return done;
    }

    /** Runs a gathered command and releases it, or keeps it if it is postponed. */
    private boolean runGathered(Args args) {
        postponed = null;
        try {
            checkMemory(); // a request stops counting when it starts to run
            boolean done = ended || dispatch(clients.commands.find(args), args, null, batchAt);
            postponed = done || ended ? null : args.retainedCopy();
            return done;
        } finally {
            args.release();
        }
    }

    /** Returns false if the command is postponed, which pauses the client. */
    private boolean dispatch(@Nullable Command command, Args args, byte @Nullable [] encoded, int start) {
        boolean done = !connection.waitsForSocket(command)
                && clients.dispatcher.dispatch(client, command, args, encoded, start, batchAt - start);
        connection.commandEnded();
        if (!done) {
            paused = true;
            if (movingToTask) {
                movingToTask = false;
                clients.dispatcher.scripts().whenReady(this::resume);
            }
        }
        return done;
    }

    /**
     * Returns whether the I/O loop's pre-parsed command can be used, because this connection's parser would yield the
     * same.
     */
    private boolean canUse(ParsedRead read) {
        if (parser.holdsPart() || limits.isUnauthenticated()) {
            read.skipCommands();
        }
        return read.hasCommand();
    }

    private boolean noCommand(RequestParser.Found found) {
        if (found == RequestParser.Found.REFUSED) {
            clients.dispatcher.refuse(client, parser.error());
            return true;
        }
        if (found == RequestParser.Found.BROKEN) {
            client.replies().error(parser.error());
            clients.stats.countError(parser.error());
            clients.log(
                    Level.DEBUG,
                    "Protocol error (" + parser.error() + ") from client id=" + client.id() + " addr="
                            + connection.remoteAddress());
            batchAt = batchEnd;
            connection.closeAfterFlush();
        }
        return found == RequestParser.Found.NOTHING;
    }

    @SuppressWarnings("ReferenceEquality")
    private void keep(byte[] bytes, int from, int end) {
        if (from < end) {
            inputLength = end - from;
            if (from == 0 && bytes != clients.scratch) {
                input = bytes;
            } else {
                input = clients.inputArrays.take(capacityFor(inputLength));
                System.arraycopy(bytes, from, input, 0, inputLength);
            }
        }
    }

    // ------------------------------------------------------------------ resuming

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
            return; // the task that is running continues with the backlog
        }
        inTask = true;
        try {
            runInput();
            runBacklog();
        } finally {
            inTask = false;
        }
        if (!ended) {
            output.flush();
            backlogChanged();
        }
        if (complete && !resuming) {
            finishUnlessPending(backlog != null || (hasPending() && isHeldUp()));
        }
    }

    boolean isInTask() {
        return inTask;
    }

    boolean moveToTask() {
        movingToTask = !inTask || !clients.dispatcher.scripts().isReady();
        return movingToTask;
    }

    boolean isRunning() {
        return running;
    }

    /** Schedules any pending commands to run. Does not end a pause. */
    void runPending() {
        if (hasPending()) {
            runLater();
        }
    }

    // ------------------------------------------------------------------ closing

    /** Handles the end of input. Calls {@link ClientConnection#finish} once the commands that arrived before it have run. */
    void complete() {
        complete = true;
        if (!running) {
            finishUnlessPending(hasPending());
        }
        if (!ended && !client.isClosing()) {
            runLater(); // only an attempt shows whether the pending bytes are a complete command
        }
    }

    boolean isComplete() {
        return complete;
    }

    private void finishUnlessPending(boolean pending) {
        if (!ended
                && (client.isClosing()
                        || clients.dispatcher.withdrawsOnClose(client)
                        || !(pending || client.isBlocked()))) {
            connection.finish();
        }
    }

    /** Stops running commands and returns the input that follows the current one. */
    byte[] handOver() {
        ended = true;
        readSizes.reset(); // the next reader may not return buffers to the pool
        byte[] later = backlog == null ? NONE : backlog.take(Integer.MAX_VALUE);
        backlog = null;
        return joined(joined(Arrays.copyOfRange(batch, batchAt, batchEnd), unread), Unpooled.wrappedBuffer(later));
    }

    void close() {
        ended = true;
        discard();
    }

    /** Frees the input that has not run. Must not be called during a command, unless the connection has closed. */
    void discard() {
        input = NONE;
        inputLength = 0;
        if (backlog != null) {
            backlog.clear();
            backlog = null;
        }
        if (postponed != null) {
            postponed.release();
            postponed = null;
        }
        parser.reset();
    }

    // ------------------------------------------------------------------ memory

    long pendingBytes() {
        return Math.max(0, inputLength - parser.scannedBytes()) + backlogBytes() + parser.heldBytes();
    }

    long heldBytes() {
        return input.length + backlogBytes() + parser.memoryBytes() + (postponed == null ? 0 : postponed.heldBytes());
    }

    long pagedBytes() {
        return parser.pagedBytes() + (postponed == null ? 0 : postponed.longArgumentBytes());
    }

    private long backlogBytes() {
        return backlog == null ? 0 : backlog.size();
    }
}

package dev.vedette.store.connection;

import dev.vedette.store.command.Command;
import dev.vedette.store.session.Connection;
import dev.vedette.store.session.Replies;
import dev.vedette.store.session.Session;
import dev.vedette.wire.bus.ReplicaSocket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One client's socket: a handler in front of the pipeline that runs what it reads and writes what that answers.
 *
 * <p>Bytes are parsed where they were read; only what is left over (an incomplete command, or commands behind one that
 * waits) is kept, in an array of the connection's own. Replies of one read leave in one write and one flush. A large
 * reply is given to the kernel in pieces, as fast as it takes them.
 *
 * <p>Lives on the store's event loop even while its socket is on an I/O loop: then events come from a {@link LoopLink} instead of
 * the pipeline, and writes take another {@link SocketPath}.
 */
final class ClientConnection extends ChannelInboundHandlerAdapter implements Connection, Replies.Outlet {

    private static final byte[] NONE = new byte[0];
    /** Replies beyond this are written in pieces. */
    private static final int PIECE_BYTES = 256 * 1024;
    /** When so many bytes of replies have gathered while commands run, they leave for the channel. */
    private static final int GATHERED_BYTES = 64 * 1024;
    /** Bytes that may wait in the channel before the next piece is written. */
    private static final int UNDER_WAY_BYTES_MAX = 1024 * 1024;
    /** While more replies than this, or than its share of the memory, wait for a client that does not read, its commands wait. */
    private static final long UNREAD_REPLIES_BYTES_MAX = 64L * 1024 * 1024;
    /** So much may always wait. */
    private static final int UNREAD_ALWAYS_BYTES = 128 * 1024;
    /** One reply may take so much of the heap, whatever the configuration allows: the rest is for the others. */
    private static final long REPLY_BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;
    /** So much of what a command answers counts for no limit, as in Redis. */
    private static final int UNCOUNTED_BYTES = 16 * 1024;

    private final Clients clients;
    private final NetSocket socket;
    private final String remote;
    private final String local;
    private final Limits limits;
    private final RequestParser parser;
    private @Nullable Session session;
    private @Nullable ChannelHandlerContext context;

    private final IoPolicy.Activity activity = new IoPolicy.Activity();
    private SocketPath path = new HeldPath();
    /** It has asked to be synced: its socket belongs on the store's loop. */
    private boolean pinned;
    /** Unsent bytes for which the running SYNC is to be refused, even if the I/O loop sends them this moment. */
    private long unsentAtSync;
    /** Shared messages were written since the last flush. */
    private boolean sharedMessages;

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
    private boolean flushing;
    private boolean resuming;
    private boolean handedOver;
    private boolean closed;
    /** The peer has ended its output behind commands that are about to run. */
    private boolean endsAfterInput;
    /** Vert.x has been told that the socket is closed. */
    private boolean inactive;

    private boolean readingStopped;
    /** It has left too much unread, and is closed when the command under way has ended. */
    private boolean overLimit;

    /** Its replies tell of changes that the disk does not have: none leaves, and no further command runs. */
    private boolean behindDisk;

    /** Something was given to the channel that has not been flushed. */
    private boolean wrote;

    private final OutputLimitWatch outputLimit;

    private final ArrayDeque<ByteBuf> pieces = new ArrayDeque<>(2);
    private long piecesBytes;
    /** How much of the reply that is being written has left {@link Replies} already. */
    private long takenBytes;

    ClientConnection(Clients clients, NetSocket socket, String remote, String local) {
        this.clients = clients;
        this.socket = socket;
        this.remote = remote;
        this.local = local;
        this.outputLimit = new OutputLimitWatch(clients.server());
        this.limits = new Limits(clients);
        this.parser = new RequestParser(limits);
    }

    /** What its requests may be like: less before it has logged in. */
    private static final class Limits implements RequestParser.Limits {

        private final Clients clients;
        private @Nullable Session session;

        Limits(Clients clients) {
            this.clients = clients;
        }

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
            Session client = session;
            return (client == null || !client.authenticated) && clients.users().loginRequired();
        }
    }

    void begin(Session newSession) {
        limits.session = newSession;
        newSession.replies().leaveBy(this);
        session = newSession;
    }

    Session session() {
        Session present = session;
        if (present == null) {
            throw new IllegalStateException("a connection without its session");
        }
        return present;
    }

    // ------------------------------------------------------------------ reading

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        path = new DirectPath(socket, ctx);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (handedOver) {
            ctx.fireChannelRead(message);
            return;
        }
        if (!(message instanceof ByteBuf bytes)) {
            ReferenceCountUtil.release(message);
            return;
        }
        try {
            if (!closed && !session().closing) {
                received(bytes);
            }
        } finally {
            bytes.release();
        }
    }

    private void received(ByteBuf bytes) {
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
        if (closed || session().closing || !admits(length)) {
            return;
        }
        clients.server().stats.ioThreadedReads++;
        if (inputLength == 0 && !isHeldUp()) {
            run(read.array(), read.from(), read.end(), read);
        } else {
            append(Unpooled.wrappedBuffer(read.array(), read.from(), length));
        }
        flushWithChanges();
    }

    /** Counts a read; closes the client if that exceeds client-query-buffer-limit. */
    private boolean admits(int length) {
        clients.server().stats.netInputBytes += length;
        clients.server().stats.totalReadsProcessed++;
        long total = (long) inputLength + meanwhile.length + length;
        if (total + parser.heldBytes() > clients.server().settings.queryBufferLimitBytes
                || total > Integer.MAX_VALUE - 16) {
            clients.log(
                    Level.WARNING,
                    "Closing client that reached max query buffer length: id="
                            + session().id() + " addr=" + remote);
            closeNow();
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
        return running || paused || behindDisk || session().isBlocked() || session().closing || readingStopped;
    }

    /** Runs the commands in those bytes; keeps what is left. */
    private void run(byte[] bytes, int from, int end, @Nullable ParsedRead read) {
        Session client = session();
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
            while (!closed
                    && !handedOver
                    && !client.closing
                    && !client.isBlocked()
                    && !readingStopped
                    && step(client, ahead, read)) {
                if (client.replies().length() > GATHERED_BYTES
                        || !client.replies().lent().isEmpty()) {
                    send(client);
                }
            }
        } finally {
            running = false;
            batch = NONE;
            clients.dispatcher().endRun();
            ahead.clear(read == null ? clients.scratch(0) : bytes);
            clients.giveBack(ahead);
            // A transport may read from many connections before it says of the first that the read is complete.
            send(client);
            giveBackReplyArray(client);
        }
        if (handedOver || closed) {
            return;
        }
        keep(bytes, batchAt, end);
    }

    /** Runs the next command; false when there is none that could run now. */
    private boolean step(Session client, Lookahead ahead, @Nullable ParsedRead read) {
        if (!ahead.next()) {
            RequestParser.Found found = read != null && canUse(read)
                    ? ahead.fill(read, batchAt)
                    : ahead.fill(parser, batch, batchAt, batchEnd);
            if (found != RequestParser.Found.COMMAND) {
                batchAt = parser.next();
                return noCommand(client, found);
            }
            ahead.warm(clients.server().keyspace.database(client.database));
            ahead.next();
        }
        int start = ahead.start();
        batchAt = ahead.end();
        Command command = ahead.command(clients.server().commands);
        boolean done = !waitsForSocket(command)
                && clients.dispatcher()
                        .dispatch(
                                client,
                                command,
                                ahead.args(),
                                ahead.isCanonical() ? batch : null,
                                start,
                                batchAt - start);
        unsentAtSync = 0;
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

    private boolean noCommand(Session client, RequestParser.Found found) {
        if (found == RequestParser.Found.BROKEN) {
            client.replies().error(parser.error());
            clients.server().stats.countError(parser.error());
            clients.log(
                    Level.DEBUG,
                    "Protocol error (" + parser.error() + ") from client id=" + client.id() + " addr=" + remote);
            batchAt = batchEnd;
            closeAfterFlush();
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
            byte[] again =
                    dev.vedette.wire.resp.RespEncoder.commandBytes(ahead.args().toArrays());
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

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (handedOver) {
            ctx.fireChannelReadComplete();
            return;
        }
        flushWithChanges();
    }

    private void flushWithChanges() {
        if (clients.mustFollowChanges()) {
            flushSoon();
        } else {
            flush();
        }
    }

    @Override
    public void resume() {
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
        if (closed || handedOver || running) {
            return;
        }
        inTask = true;
        try {
            runInput();
        } finally {
            inTask = false;
        }
        if (!closed && !handedOver) {
            flushWithChanges();
        }
        if (endsAfterInput) {
            endsAfterInput = false;
            inputEnded();
        }
    }

    @Override
    public boolean isInTask() {
        return inTask;
    }

    @Override
    public boolean moveToTask() {
        movingToTask = !inTask || !clients.dispatcher().scripts().isReady();
        return movingToTask;
    }

    boolean isRunning() {
        return running;
    }

    // ------------------------------------------------------------------ writing

    @Override
    public void flushSoon() {
        if (!flushing && !closed) {
            flushing = true;
            clients.flushLater(this);
        }
    }

    /** Writes what the session's replies hold, and all that was written before leaves; not in the midst of a command. */
    void flush() {
        flushing = false;
        if (!running && !waitsForDisk()) {
            flushNow();
        }
    }

    private boolean waitsForDisk() {
        if (!behindDisk && clients.mustFollowDisk(session())) {
            behindDisk = true;
            clients.followDisk(this);
        }
        return behindDisk;
    }

    /** What its replies tell of is on the disk. */
    void diskHasIt() {
        behindDisk = false;
        if (!closed && !handedOver) {
            writePieces();
            flush();
            if (inputLength > 0) {
                runLater();
            }
        }
    }

    private void flushNow() {
        Session client = session();
        send(client);
        if (sharedMessages && !closed) {
            sharedMessages = false;
            countWrite(0);
            enforceOutputLimits(client);
        }
        if (wrote && !closed) {
            wrote = false;
            path.flush();
        }
        giveBackReplyArray(client);
        if (client.closing && pieces.isEmpty() && !closed) {
            path.closeAfterWrites();
        }
        if (!closed && !running) {
            clients.server().clientMemory.look(client);
        }
    }

    private void giveBackReplyArray(Session client) {
        byte[] lent = client.replies().giveBack();
        if (lent != null) {
            clients.giveBack(lent);
        }
    }

    /** Gives the channel what the session's replies hold; small ones leave with the next {@link #flush}. */
    private void send(Session client) {
        Replies replies = client.replies();
        int length = replies.length();
        if (length == 0) {
            return;
        }
        takenBytes = 0;
        clients.server().stats.netOutputBytes += length;
        countWrite(replies.lent().isEmpty() ? length : replies.heldBytes());
        if (length > UNCOUNTED_BYTES) {
            checkOutputLimits(client, pendingOutputBytes() + length - UNCOUNTED_BYTES);
        }
        List<Replies.Lent> lent = replies.lent();
        if (closed) {
            replies.clear();
            return;
        }
        if (!lent.isEmpty()) {
            addPieces(Arrays.copyOf(replies.buffer(), length), length, lent);
            replies.clear();
            writePieces();
        } else if (length <= PIECE_BYTES && pieces.isEmpty() && underWay() < UNDER_WAY_BYTES_MAX) {
            path.write(replies.buffer(), length);
            replies.clear();
            wrote = true;
        } else if (length <= PIECE_BYTES) {
            addPiece(Unpooled.copiedBuffer(replies.buffer(), 0, length));
            replies.clear();
            writePieces();
        } else {
            addPiece(Unpooled.wrappedBuffer(replies.buffer(), 0, length));
            replies.release();
            writePieces();
        }
        enforceOutputLimits(client);
    }

    @Override
    public boolean share(byte[] message) {
        Replies replies = session().replies();
        if (!(path instanceof RelayPath relay)
                || closed
                || piecesBytes > 0
                || !replies.isIdle()
                || !relay.share(message, replies.protocol() == 3)) {
            return false;
        }
        clients.server().stats.netOutputBytes += message.length;
        sharedMessages = true;
        wrote = true;
        return true;
    }

    /** Adds what stands in the array, which nobody else has, and the parts of strings that belong in between. */
    private void addPieces(byte[] array, int length, List<Replies.Lent> lent) {
        int from = 0;
        for (Replies.Lent part : lent) {
            addPiece(Unpooled.wrappedBuffer(array, from, part.at() - from));
            addPiece(Unpooled.wrappedBuffer(part.array(), part.offset(), part.count()));
            clients.server().stats.netOutputBytes += part.count();
            from = part.at();
        }
        addPiece(Unpooled.wrappedBuffer(array, from, length - from));
    }

    @Override
    public void take(byte[] array, int length, List<Replies.Lent> lent) {
        clients.server().stats.netOutputBytes += length;
        takenBytes += length;
        addPieces(array, length, lent);
    }

    /** Asked in the midst of a command: a client that is to be closed is closed behind it. */
    @Override
    public boolean wants(long bytes) {
        Session client = session();
        if (takenBytes + bytes > Math.min(REPLY_BYTES_MAX, clients.server().room.clientBytesMax())) {
            outputLimit.report(client);
        } else if (!outputLimit.isOver(client, pendingOutputBytes() + bytes - UNCOUNTED_BYTES)) {
            return true;
        }
        overLimit = true;
        client.closing = true;
        clients.later(this::closeNow);
        return false;
    }

    private void addPiece(ByteBuf piece) {
        pieces.add(piece);
        piecesBytes += piece.readableBytes();
    }

    private void writePieces() {
        if (waitsForDisk()) {
            return;
        }
        while (!pieces.isEmpty() && underWay() < UNDER_WAY_BYTES_MAX) {
            ByteBuf first = pieces.getFirst();
            int count = Math.min(PIECE_BYTES, first.readableBytes());
            piecesBytes -= count;
            if (count == first.readableBytes()) {
                pieces.removeFirst();
            }
            path.write(first, count);
            wrote = true;
            if (underWay() >= UNDER_WAY_BYTES_MAX) {
                path.flush();
            }
        }
        if (wrote) {
            wrote = false;
            path.flush();
        }
        if (!closed && (readingStopped || !pieces.isEmpty())) {
            path.awaitWritable();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (handedOver) {
            ctx.fireChannelWritabilityChanged();
            return;
        }
        if (ctx.channel().isWritable()) {
            writable();
        }
    }

    /** The socket may have room for more. */
    void writable() {
        if (closed) {
            return;
        }
        writePieces();
        if (readingStopped && pendingOutputBytes() < unreadBytesMax() / 2) {
            readingStopped = false;
            path.setReading(true);
            resume();
        }
        if (pieces.isEmpty() && session().closing) {
            flush();
        }
    }

    private long underWay() {
        return path.unsentBytesAtMost();
    }

    private void enforceOutputLimits(Session client) {
        long pending = heldOutputBytes();
        if (pending > UNREAD_ALWAYS_BYTES && !readingStopped && pending > unreadBytesMax()) {
            readingStopped = true;
            path.setReading(false);
            path.awaitWritable();
        }
        boolean near = outputLimit.reaches(client, pending);
        checkOutputLimits(client, near ? pendingOutputBytes() : pending); // nobody is closed for an estimate
    }

    private long unreadBytesMax() {
        return clients.server().clientMemory.unreadBytesMax(session(), UNREAD_REPLIES_BYTES_MAX);
    }

    /** Closes the client when it has left more replies unread than client-output-buffer-limit allows. */
    void checkOutputLimits() {
        if (session != null && !closed && !handedOver) {
            checkOutputLimits(session(), pendingOutputBytes());
        }
    }

    private void checkOutputLimits(Session client, long pending) {
        if (!overLimit && outputLimit.isOver(client, pending)) {
            closeNow();
        }
    }

    // ------------------------------------------------------------------ moving between loops

    /** Called before a write, which is when a busy socket has nothing to send and can move. */
    private void countWrite(long bytes) {
        clients.server().stats.totalWritesProcessed++;
        boolean toLoop = clients.ioThreads().wrote(activity, bytes);
        if (!(path instanceof DirectPath home)) {
            clients.server().stats.ioThreadedWrites++;
            if (!clients.ioThreads().wantsSockets()) {
                recall();
            }
        } else if (toLoop && !pinned && canMove() && pendingOutputBytes() == 0) {
            clients.ioThreads().lend(this, home);
        }
    }

    private boolean canMove() {
        return !closed && !session().closing && !wrote;
    }

    /** Asks its I/O loop for the socket; false if it is on none, or cannot move now. */
    boolean recall() {
        if (path instanceof RelayPath relay && canMove() && pendingOutputBytes() < GATHERED_BYTES) {
            hold();
            relay.release();
            return true;
        }
        return false;
    }

    /** The socket is on its way to another loop, until {@link #arrived}. */
    void hold() {
        path = new HeldPath();
    }

    void arrived(SocketPath next) {
        ((HeldPath) path).replayTo(next);
        path = next;
        if (!closed) {
            next.setReading(!readingStopped);
            if (readingStopped || !pieces.isEmpty()) {
                writable();
            }
            if (wrote) {
                flushSoon(); // a read that the move cancelled was never reported complete
            }
            if (pinned) {
                resume();
            }
        }
    }

    /** SYNC and PSYNC hand the socket over, so they wait until it is back, unless unsent replies have them refused anyway. */
    private boolean waitsForSocket(@Nullable Command command) {
        if (path instanceof DirectPath || command == null || !clients.handsOver(command)) {
            return false;
        }
        unsentAtSync = pendingOutputBytes() + session().replies().length();
        if (unsentAtSync > 0) {
            return false;
        }
        pinned = true;
        recall();
        return true;
    }

    // ------------------------------------------------------------------ the end

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded();
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    /** No further command will come. The client still gets the replies to those that have run. */
    void inputEnded() {
        if (handedOver) {
            closeNow();
        } else if (inputLength > 0 && (resuming || behindDisk)) {
            endsAfterInput = true;
        } else if (!closed && session().isBlocked()) {
            clients.dispatcher().closeAfterReply(session()); // or it might be served an element that nobody receives
        } else if (!closed) {
            closeAfterFlush();
        }
    }

    /** The socket has closed away from this loop, where Vert.x's handler could not be told. */
    void closedElsewhere() {
        hold(); // its slot on the I/O loop may go to another socket
        ended();
        if (inactive) {
            return;
        }
        inactive = true;
        ChannelHandlerContext vertx = ((NetSocketInternal) socket).channelHandlerContext();
        try {
            ((ChannelInboundHandler) vertx.handler()).channelInactive(vertx);
        } catch (Exception bug) {
            failed(bug);
        }
    }

    @Override
    public void closeAfterFlush() {
        session().closing = true;
        flushSoon();
    }

    @Override
    public void closeNow() {
        if (handedOver) {
            ReplicaSocket.hangUp(socket);
            return;
        }
        if (!closed) {
            ended();
            path.hangUp();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (!handedOver) {
            ended();
        }
        if (!inactive) {
            inactive = true;
            ctx.fireChannelInactive();
        }
    }

    private void ended() {
        if (!closed) {
            closed = true;
            pieces.clear();
            piecesBytes = 0;
            input = NONE;
            inputLength = 0;
            meanwhile = NONE;
            parser.reset();
            clients.gone(this);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (handedOver) {
            ctx.fireExceptionCaught(cause);
            return;
        }
        failed(cause);
    }

    void failed(Throwable cause) {
        if (cause instanceof java.io.IOException) {
            clients.log(Level.DEBUG, "Reading from client: " + cause.getMessage());
        } else {
            try {
                clients.bug("Bug in the connection of client id=" + session().id() + " addr=" + remote, cause);
            } finally {
                if (cause instanceof OutOfMemoryError full) {
                    clients.server().outOfMemory.accept(full);
                }
            }
        }
        closeNow();
    }

    @Override
    public HandedOver handOver() {
        ChannelHandlerContext from = context;
        if (from == null || closed || !(path instanceof DirectPath)) {
            throw new IllegalStateException("no connection to hand over");
        }
        pinned = true;
        flushNow();
        from.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        socket.pause();
        Buffer unread = Buffer.buffer(Arrays.copyOfRange(batch, batchAt, batchEnd));
        handedOver = true;
        from.pipeline().remove(this);
        return new HandedOver(socket, unread);
    }

    // ------------------------------------------------------------------ asked by commands and timers

    /** An idle client keeps no buffers. */
    void releaseBuffers() {
        if (inputLength == 0) {
            input = NONE;
        }
        Session client = session;
        if (client != null && client.replies().length() == 0) {
            client.replies().release();
        }
    }

    boolean isHandedOver() {
        return handedOver;
    }

    @Override
    public String remoteAddress() {
        return remote;
    }

    @Override
    public String localAddress() {
        return local;
    }

    @Override
    public int descriptor() {
        ChannelHandlerContext to = context;
        return to != null && to.channel() instanceof UnixChannel unix
                ? unix.fd().intValue()
                : -1;
    }

    @Override
    public long pendingOutputBytes() {
        return Math.max(unsentAtSync, path.unsentBytes() + piecesBytes);
    }

    @Override
    public long heldOutputBytes() {
        return handedOver ? 0 : underWay() + piecesBytes; // a replica's bytes are the backlog's, and counted there
    }

    @Override
    public long pendingInputBytes() {
        return inputLength + meanwhile.length + parser.heldBytes();
    }

    @Override
    public long heldInputBytes() {
        return input.length + meanwhile.length + parser.memoryBytes();
    }
}

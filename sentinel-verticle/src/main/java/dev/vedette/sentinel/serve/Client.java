package dev.vedette.sentinel.serve;

import dev.vedette.acl.AclClient;
import dev.vedette.acl.User;
import dev.vedette.net.HostPort;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A client connection: holds its session state and sends its replies in command order. */
final class Client implements AclClient {

    /** Redis's default hard limit for subscribers. A sentinel has no large replies, so it applies to every client. */
    private static final long MAX_UNSENT_BYTES = 32L << 20;

    private static final long MAX_UNSENT_BYTES_BEFORE_AUTH = 64L << 10;

    private final long id;
    private final Outlet outlet;
    private final LongSupplier clockMs;
    private final long createdMs;
    private final Deque<SentinelCall> waiting = new ArrayDeque<>();
    private final IdentityHashMap<SentinelCall, List<Reply>> ready = new IdentityHashMap<>();
    private Buffer outgoing = Buffer.buffer();

    private final Set<String> channels = new LinkedHashSet<>();
    private final Set<String> patterns = new LinkedHashSet<>();
    private final Map<String, String> library = new HashMap<>();
    private String name = "";
    private User user;
    private boolean authenticated;
    private int resp = 2;
    private long lastMs;
    private String lastCommand = "NULL";
    private ReplyMode replies = ReplyMode.ON;
    private boolean closing;
    private boolean inBatch;

    /** The transport to a client: a socket, or the event bus for console commands. */
    interface Outlet {
        /** Sends bytes, or closes the connection if more than {@code maxUnsentBytes} of earlier ones are still unsent. */
        void write(Buffer bytes, long maxUnsentBytes);

        void close();

        /** Returns the client's address as {@code host:port}. */
        String address();

        /** Returns the local address that the client connected to. */
        String localAddress();
    }

    /** The CLIENT REPLY modes. */
    enum ReplyMode {
        /** Replies are sent. */
        ON,
        /** Replies are suppressed until CLIENT REPLY ON. */
        OFF,
        /** The next command's reply will be suppressed. */
        SKIP_NEXT,
        /** The current command's reply is suppressed. */
        SKIP
    }

    /** Creates a client of the default user. */
    Client(long id, Outlet outlet, User user, LongSupplier clockMs) {
        this.id = id;
        this.outlet = outlet;
        this.user = user;
        this.authenticated = !user.requiresLogin();
        this.clockMs = clockMs;
        this.createdMs = clockMs.getAsLong();
        this.lastMs = createdMs;
    }

    long id() {
        return id;
    }

    int resp() {
        return resp;
    }

    void useProtocol(int version) {
        resp = version;
    }

    String name() {
        return name;
    }

    /** Returns the modifiable attributes of CLIENT SETINFO. */
    Map<String, String> library() {
        return library;
    }

    void rename(String newName) {
        name = newName;
    }

    @Override
    public User user() {
        return user;
    }

    @Override
    public boolean isAuthenticated() {
        return authenticated;
    }

    @Override
    public void setUser(User newUser, boolean loggedIn) {
        user = newUser;
        authenticated = loggedIn;
    }

    @Override
    public int database() {
        return 0;
    }

    @Override
    public boolean inTransaction() {
        return false;
    }

    @Override
    public Set<String> channels() {
        return channels;
    }

    @Override
    public Set<String> patterns() {
        return patterns;
    }

    int subscriptions() {
        return channels.size() + patterns.size();
    }

    /** Returns true in RESP2 subscribed mode, which allows only Pub/Sub commands and PING. */
    boolean onlySubscribes() {
        return resp == 2 && subscriptions() > 0;
    }

    long idleMs(long nowMs) {
        return nowMs - lastMs;
    }

    void recordCommand(String command, long nowMs) {
        lastCommand = command;
        lastMs = nowMs;
    }

    boolean closing() {
        return closing;
    }

    /** Sets the CLIENT REPLY mode. */
    void reply(ReplyMode mode) {
        replies = mode;
    }

    ReplyMode replies() {
        return replies;
    }

    /** Buffers replies until {@link #endBatch}, which sends them in one write. */
    void beginBatch() {
        inBatch = true;
    }

    void endBatch() {
        inBatch = false;
        flush();
    }

    void expect(SentinelCall call) {
        waiting.add(call);
    }

    void answered(SentinelCall call, List<Reply> answers) {
        ready.put(call, answers);
        while (true) {
            @Nullable SentinelCall head = waiting.peek();
            @Nullable List<Reply> next = head == null ? null : ready.remove(head);
            if (next == null) {
                break;
            }
            waiting.poll();
            if (replies == ReplyMode.ON) {
                next.forEach(answer -> RespEncoder.append(outgoing, answer, resp == 3));
            } else if (replies == ReplyMode.SKIP) {
                replies = ReplyMode.ON;
            } else if (replies == ReplyMode.SKIP_NEXT) {
                replies = ReplyMode.SKIP;
            }
        }
        flush();
    }

    /** Sends a message that is not the reply to a command. */
    void push(Reply message) {
        if (replies != ReplyMode.OFF) {
            RespEncoder.append(outgoing, message, resp == 3);
        }
        flush();
    }

    private void flush() {
        if (inBatch) {
            return;
        }
        if (outgoing.length() > 0) {
            Buffer bytes = outgoing;
            outgoing = Buffer.buffer();
            outlet.write(bytes, authenticated ? MAX_UNSENT_BYTES : MAX_UNSENT_BYTES_BEFORE_AUTH);
        }
        if (closing && waiting.isEmpty()) {
            outlet.close();
        }
    }

    /** Closes the connection after all pending replies have been sent. */
    void closeAfterAnswers() {
        closing = true;
        flush();
    }

    /** Closes the connection immediately. */
    void close() {
        closing = true;
        outlet.close();
    }

    @Override
    public void disconnect(@Nullable AclClient caller) {
        if (caller == this) {
            closeAfterAnswers();
        } else {
            close();
        }
    }

    String address() {
        return outlet.address();
    }

    String localAddress() {
        return outlet.localAddress();
    }

    /** Returns the client type: {@code normal} or {@code pubsub}. */
    String type() {
        return subscriptions() > 0 ? "pubsub" : "normal";
    }

    @Override
    public String describe() {
        long nowMs = clockMs.getAsLong();
        return "id=" + id + " addr=" + address() + " laddr=" + localAddress() + " fd=-1 name=" + name + " age="
                + (nowMs - createdMs) / 1000 + " idle=" + idleMs(nowMs) / 1000 + " flags="
                + (subscriptions() > 0 ? "P" : "N") + " db=0 sub=" + channels.size() + " psub=" + patterns.size()
                + " ssub=0 multi=-1 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=0 rbp=0 obl="
                + outgoing.length() + " oll=0 omem=0 tot-mem=0 events=r cmd=" + lastCommand + " user=" + user.name()
                + " redir=-1 resp=" + resp + " lib-name=" + library.getOrDefault("lib-name", "") + " lib-ver="
                + library.getOrDefault("lib-ver", "");
    }

    static String text(@Nullable SocketAddress address) {
        return address == null ? "?:0" : HostPort.of(address).bracketed();
    }
}

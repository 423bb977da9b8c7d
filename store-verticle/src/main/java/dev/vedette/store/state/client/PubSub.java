package dev.vedette.store.state.client;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.StringValue;
import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.reply.OutputParts;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Subscriptions.Kind;
import dev.vedette.syntax.Glob;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks subscriptions and delivers published messages. */
public final class PubSub {

    private static final byte[] HELLO = "__sentinel__:hello".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] MESSAGE = "message".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PATTERN_MESSAGE = "pmessage".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SHARD_MESSAGE = "smessage".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CRLF = {'\r', '\n'};

    /** With at least this many receivers, each I/O loop gets one shared message instead of a copy per receiver. */
    private static final int SHARED_RECEIVERS_MIN = 8;

    private final Map<ByteKey, Set<Session>> channels = new LinkedHashMap<>();
    private final Map<ByteKey, Set<Session>> patterns = new LinkedHashMap<>();
    private final Map<ByteKey, Set<Session>> shardChannels = new LinkedHashMap<>();
    private final Replies encoded = new Replies();
    private final CommitRounds commits;
    private final Keyspace keyspace;
    private Consumer<byte[]> helloListener = _ -> {};
    private boolean relaying;

    PubSub(CommitRounds commits, Keyspace keyspace) {
        this.keyspace = keyspace;
        this.commits = commits;
    }

    /** Returns all channels of the kind, with their subscribers. */
    public Map<ByteKey, Set<Session>> all(Kind kind) {
        return switch (kind) {
            case CHANNEL -> channels;
            case PATTERN -> patterns;
            case SHARD -> shardChannels;
        };
    }

    /** Subscribes the client and sends the confirmation. */
    public void subscribe(Session session, Kind kind, byte[] channel) {
        ByteKey key = new ByteKey(channel);
        if (session.subscribe(kind, key)) {
            SetMaps.add(all(kind), key, session);
        }
        confirm(session, kind, kind.on, channel);
    }

    /** Unsubscribes the client and sends the confirmation. */
    public void unsubscribe(Session session, Kind kind, byte[] channel) {
        forget(session, kind, new ByteKey(channel));
        confirm(session, kind, kind.off, channel);
    }

    /** Unsubscribes a client that has not asked for it, and notifies the client. */
    public void endSubscription(Session session, Kind kind, byte[] channel) {
        forget(session, kind, new ByteKey(channel));
        encoded.clear();
        encoded.array(3);
        encoded.bulk(kind.off);
        encoded.bulk(channel);
        encoded.integer(countShown(session, kind));
        session.replies().message(encoded, null);
        session.push();
    }

    /**
     * Removes all the client's subscriptions of the kind and confirms each. If there are none, sends one confirmation
     * with a null channel.
     */
    public void unsubscribeAll(Session session, Kind kind) {
        Set<ByteKey> own = session.subscriptions(kind);
        if (own.isEmpty()) {
            confirm(session, kind, kind.off, null);
            return;
        }
        for (ByteKey key : own.toArray(new ByteKey[0])) {
            unsubscribe(session, kind, key.bytes());
        }
    }

    /** Removes all the client's subscriptions without confirmations. */
    public void remove(Session session) {
        for (Kind kind : Kind.values()) {
            for (ByteKey key : session.subscriptions(kind).toArray(new ByteKey[0])) {
                forget(session, kind, key);
            }
        }
    }

    private void forget(Session session, Kind kind, ByteKey key) {
        if (session.unsubscribe(kind, key)) {
            SetMaps.remove(all(kind), key, session);
        }
    }

    private void confirm(Session session, Kind kind, String word, byte @Nullable [] channel) {
        Replies out = session.replies();
        boolean muted = out.setMuted(false);
        out.push(3);
        out.bulk(word);
        if (channel == null) {
            out.nil();
        } else {
            out.bulk(channel);
        }
        out.integer(countShown(session, kind));
        out.setMuted(muted);
    }

    private static int countShown(Session session, Kind kind) {
        return kind == Kind.SHARD
                ? session.subscriptions(kind).size()
                : session.subscriptions(Kind.CHANNEL).size()
                        + session.subscriptions(Kind.PATTERN).size();
    }

    /**
     * Delivers a message to the subscribers of the channel and of matching patterns. Returns the number of receivers.
     */
    public int publish(byte[] channel, byte[] message) {
        if (Arrays.equals(channel, HELLO)) {
            helloListener.accept(message);
        }
        int receivers = deliver(channels, MESSAGE, channel, message);
        for (Map.Entry<ByteKey, Set<Session>> entry : patterns.entrySet()) {
            byte[] pattern = entry.getKey().bytes();
            if (Glob.matches(pattern, channel, false)) {
                receivers += send(entry.getValue(), PATTERN_MESSAGE, pattern, channel, message);
            }
        }
        return receivers;
    }

    /** Delivers a message to the subscribers of a shard channel. Returns the number of receivers. */
    public int publishShard(byte[] channel, byte[] message) {
        return deliver(shardChannels, SHARD_MESSAGE, channel, message);
    }

    /** Delivers another node's message. It does not depend on this node's data, so it waits for no commit. */
    public void publishRelayed(boolean sharded, byte[] channel, byte[] message) {
        relaying = true;
        try {
            var _ = sharded ? publishShard(channel, message) : publish(channel, message);
        } finally {
            relaying = false;
        }
    }

    /** Sets the listener for the messages on the sentinels' hello channel. It must not change any subscription. */
    public void onHello(Consumer<byte[]> listener) {
        helloListener = listener;
    }

    private int deliver(Map<ByteKey, Set<Session>> to, byte[] word, byte[] channel, byte[] message) {
        Set<Session> sessions = to.isEmpty() ? null : to.get(new ByteKey(channel));
        return sessions == null ? 0 : send(sessions, word, channel, message);
    }

    /** Encodes a message. A long one ends in the returned string, which lasts as long as any receiver needs it. */
    private @Nullable StringValue encode(byte[][] parts) {
        encoded.clear();
        encoded.array(parts.length);
        for (int i = 0; i < parts.length - 1; i++) {
            encoded.bulk(parts[i]);
        }
        byte[] payload = parts[parts.length - 1];
        if (payload.length < OutputParts.SHARED_BYTES_MIN) {
            encoded.bulk(payload);
            return null;
        }
        encoded.beginBulk(payload.length);
        StringValue rest = new StringValue();
        keyspace.attach(rest);
        rest.append(payload, 0, payload.length, payload.length + CRLF.length);
        rest.append(CRLF, 0, CRLF.length, payload.length + CRLF.length);
        return rest;
    }

    /** Sends a message to all receivers, encoding it only once. */
    private int send(Set<Session> receivers, byte[]... parts) {
        StringValue rest = encode(parts);
        byte[] shared = receivers.size() >= SHARED_RECEIVERS_MIN && rest == null ? encoded.toBytes() : null;
        // Sentinels need their hello messages most while the master cannot commit.
        boolean held = commits.isEnabled() && !relaying && !Arrays.equals(parts[parts.length - 2], HELLO);
        for (Session session : receivers) {
            if (held) {
                commits.await(session);
            }
            if (shared == null || !session.connection().share(shared)) {
                session.replies().message(encoded, rest);
            }
            session.push();
        }
        return receivers.size();
    }
}

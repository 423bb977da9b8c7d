package dev.vedette.replication.replica;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.controller.Handover;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.rdb.ReplicaProfile;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replica's side of the replication handshake, as a state machine without I/O. Each reply line yields the next
 * step.
 *
 * <pre>
 *   PING, (AUTH), REPLCONF listening-port, (REPLCONF ip-address), REPLCONF capa (eof, psync2 and our own),
 *   REPLCONF version, (REPLCONF quorum), PSYNC replid offset
 * </pre>
 */
final class Handshake {

    /** The caller's next action. */
    sealed interface Step {
        /** Wait for the next line. */
        record Wait() implements Step {}

        /** Send these bytes, then wait for the next line. */
        record Send(Buffer bytes) implements Step {}

        /** Get this node's identity from the store, then call {@link #identify}. */
        record AskIdentity() implements Step {}

        /** The master does not lead this node's epoch. Disconnect and retry soon. */
        record Fenced() implements Step {}

        /** Get the replication offset from the store, then call {@link #psync}. */
        record AskPosition() implements Step {}

        /**
         * The partial resync was accepted; the stream follows.
         *
         * @param replid the master's replication ID if it differs from the requested one, otherwise null
         */
        record Continue(@Nullable String replid) implements Step {}

        /**
         * A full sync follows.
         *
         * @param startedEmpty true if a Vedette master reports that it started empty less than a minute ago
         */
        record Full(String replid, long offset, boolean startedEmpty) implements Step {}

        /** The master does not support PSYNC. Send these bytes (SYNC); a full sync follows. */
        record OldSync(Buffer bytes) implements Step {}

        /** The handshake failed. Disconnect and retry later. */
        record Retry(String answer) implements Step {}
    }

    private enum Expecting {
        PONG,
        AUTH,
        PORT,
        IP,
        CAPA,
        VERSION,
        IDENTITY,
        QUORUM,
        POSITION,
        PSYNC,
        NOTHING
    }

    private static final int REPLID_LENGTH = 40;

    /** How long PSYNC FAILOVER is valid. Leaves time to query its outcome before this node becomes the master again. */
    static final long FAILOVER_VALID_MILLIS = Handover.SWITCH_MS - 2000;

    private final ReplicationConfig config;
    private final boolean fenced;
    private final System.Logger log;
    private Expecting expecting = Expecting.PONG;
    private String askedFor = "?";
    private long firstReplyMillis = Long.MAX_VALUE;

    /** @param fenced true in quorum mode, where the master must accept this node's epoch */
    Handshake(ReplicationConfig config, boolean fenced, System.Logger log) {
        this.fenced = fenced;
        this.config = config;
        this.log = log;
    }

    /** Returns the first command to send. */
    Buffer begin() {
        return command("PING");
    }

    /** Returns true while waiting for the reply to PSYNC. */
    boolean expectsPsyncAnswer() {
        return expecting == Expecting.PSYNC;
    }

    /** Records a time by which the other node had accepted the connection. */
    void repliedAt(long nowMillis) {
        firstReplyMillis = Math.min(firstReplyMillis, nowMillis);
    }

    /**
     * Returns the PSYNC command that promotes the other node. MAXAGE keeps one that was frozen from becoming a second master. It is
     * an age of the connection, so the clocks need not agree. Redis ignores it.
     */
    Buffer psyncFailover(@Nullable StreamIdentity mine, long nowMillis) {
        return psync(mine, "FAILOVER", "MAXAGE", Long.toString(nowMillis - firstReplyMillis + FAILOVER_VALID_MILLIS));
    }

    /** Processes one line from the master, without its line ending. */
    Step line(String line) {
        return switch (expecting) {
            case PONG -> pong(line);
            case AUTH -> {
                if (line.startsWith("-")) {
                    log.log(WARNING, "Unable to AUTH to MASTER: " + line);
                    yield new Step.Retry(line);
                }
                expecting = Expecting.PORT;
                yield new Step.Wait();
            }
            case PORT -> {
                tolerate(line, "listening-port");
                expecting = config.announceIp() == null ? Expecting.CAPA : Expecting.IP;
                yield new Step.Wait();
            }
            case IP -> {
                tolerate(line, "ip-address");
                expecting = Expecting.CAPA;
                yield new Step.Wait();
            }
            case CAPA -> {
                tolerate(line, "capa");
                expecting = Expecting.VERSION;
                yield new Step.Wait();
            }
            case VERSION -> {
                // Redis replies with an error, and sends its only format.
                expecting = fenced ? Expecting.IDENTITY : Expecting.POSITION;
                yield fenced ? new Step.AskIdentity() : new Step.AskPosition();
            }
            case QUORUM -> {
                if (!line.equals("+OK")) {
                    log.log(INFO, "The master refused this replica's epoch: " + line);
                    yield new Step.Fenced();
                }
                expecting = Expecting.POSITION;
                yield new Step.AskPosition();
            }
            case PSYNC -> answered(line);
            case IDENTITY, POSITION, NOTHING -> {
                if (line.isEmpty()) {
                    yield new Step.Wait();
                }
                log.log(WARNING, "Unexpected line from the master during the handshake: " + line);
                yield new Step.Retry(line);
            }
        };
    }

    private Step pong(String line) {
        // An authentication error is acceptable here, because AUTH is sent next.
        boolean good = line.startsWith("+")
                || line.startsWith("-NOAUTH")
                || line.startsWith("-NOPERM")
                || line.startsWith("-ERR operation not permitted");
        if (!good) {
            log.log(WARNING, "Error reply to PING from master: '" + line + "'");
            return new Step.Retry(line);
        }
        log.log(INFO, "Master replied to PING, replication can continue...");
        Buffer words = Buffer.buffer();
        String password = config.masterAuth();
        if (password != null) {
            String user = config.masterUser();
            words.appendBuffer(user == null ? command("AUTH", password) : command("AUTH", user, password));
        }
        words.appendBuffer(command("REPLCONF", "listening-port", Integer.toString(config.listeningPort())));
        String ip = config.announceIp();
        if (ip != null) {
            words.appendBuffer(command("REPLCONF", "ip-address", ip));
        }
        words.appendBuffer(command(
                "REPLCONF",
                "capa",
                "eof",
                "capa",
                "psync2",
                "capa",
                ReplicaProfile.CAPABILITY,
                "capa",
                ReplicaProfile.MODULES_CAPABILITY,
                "capa",
                ReplicaProfile.SEARCH_CAPABILITY,
                "capa",
                ReplicaProfile.CONFIRM_CAPABILITY));
        words.appendBuffer(command("REPLCONF", "version", ReplicaProfile.VALKEY_VERSION));
        expecting = password == null ? Expecting.PORT : Expecting.AUTH;
        return new Step.Send(words);
    }

    private void tolerate(String line, String option) {
        if (line.startsWith("-")) {
            log.log(INFO, "(Non critical) Master does not understand REPLCONF " + option + ": " + line);
        }
    }

    /** Returns the REPLCONF QUORUM command to send. */
    Buffer identify(CopyIdentity me) {
        expecting = Expecting.QUORUM;
        List<String> words = new ArrayList<>(List.of(
                "REPLCONF",
                "quorum",
                me.clusterId(),
                Long.toString(me.epoch()),
                me.nodeId(),
                me.copyId(),
                me.nextCopyId()));
        if (!me.startId().isEmpty()) {
            words.addAll(List.of("start", me.startId()));
        }
        if (!me.member()) {
            words.addAll(List.of("member", "no"));
        }
        return command(words.toArray(String[]::new));
    }

    /**
     * Returns the PSYNC command to send.
     *
     * @param mine this node's replication ID and offset, or null to request a full sync
     */
    Buffer psync(@Nullable StreamIdentity mine, String... options) {
        expecting = Expecting.PSYNC;
        String offset;
        if (mine == null) {
            log.log(INFO, "Partial resynchronization not possible (no cached master)");
            askedFor = "?";
            offset = "-1";
        } else {
            askedFor = mine.replid();
            offset = Long.toString(mine.offset() + 1);
            log.log(INFO, "Trying a partial resynchronization (request " + askedFor + ":" + offset + ").");
        }
        List<String> words = new ArrayList<>(List.of("PSYNC", askedFor, offset));
        words.addAll(List.of(options));
        return command(words.toArray(String[]::new));
    }

    private Step answered(String line) {
        if (line.isEmpty()) {
            return new Step.Wait(); // a keepalive while the master prepares its snapshot
        }
        expecting = Expecting.NOTHING;
        List<String> words = List.of(line.split(" "));
        if (line.startsWith("+FULLRESYNC")) {
            return full(words);
        }
        if (line.startsWith("+CONTINUE")) {
            if (askedFor.equals("?")) {
                log.log(WARNING, "Unexpected reply from master, as no partial resync was requested: " + line);
                return new Step.Retry(line);
            }
            log.log(INFO, "Successful partial resynchronization with master.");
            String replid = words.size() > 1 ? words.get(1) : "";
            boolean other = replid.length() == REPLID_LENGTH && !replid.equals(askedFor);
            if (other) {
                log.log(WARNING, "Master replication ID changed to " + replid);
            }
            return new Step.Continue(other ? replid : null);
        }
        // SYNC has no acknowledgements, so it is no fallback in quorum mode.
        if (fenced || line.startsWith("-NOMASTERLINK") || line.startsWith("-LOADING")) {
            log.log(INFO, "Master is currently unable to PSYNC but should be in the future: " + line);
            return new Step.Retry(line);
        }
        if (line.startsWith("-ERR")) {
            log.log(INFO, "Master does not support PSYNC or is in error state (reply: " + line + ")");
        } else {
            log.log(WARNING, "Unexpected reply to PSYNC from master: " + line);
        }
        log.log(INFO, "Retrying with SYNC...");
        return new Step.OldSync(Buffer.buffer("SYNC\r\n"));
    }

    private Step full(List<String> words) {
        try {
            if (words.size() >= 3 && words.get(1).length() == REPLID_LENGTH) {
                String replid = words.get(1);
                long offset = Long.parseLong(words.get(2));
                if (offset >= 0) {
                    log.log(INFO, "Full resync from master: " + replid + ":" + offset);
                    return new Step.Full(replid, offset, words.contains(ReplicaProfile.STARTED_EMPTY));
                }
            }
        } catch (NumberFormatException e) {
            // Logged below.
        }
        log.log(WARNING, "Master replied with wrong +FULLRESYNC syntax.");
        return new Step.Retry(String.join(" ", words));
    }

    /** Encodes a command as a RESP array. The arguments must have one byte per char. */
    static Buffer command(String... words) {
        Buffer buffer = Buffer.buffer("*" + words.length + "\r\n");
        for (String word : words) {
            byte[] bytes = ByteText.bytes(word);
            buffer.appendString("$" + bytes.length + "\r\n").appendBytes(bytes).appendString("\r\n");
        }
        return buffer;
    }
}

package dev.vedette.store.state.client;

import dev.vedette.commands.Args;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Subscriptions;
import dev.vedette.store.state.session.TrackingMode;
import dev.vedette.store.state.session.Transaction;
import org.jspecify.annotations.Nullable;

/** Formats a client for CLIENT LIST, CLIENT INFO and ACL LOG, with the fields and order of Redis 7.4, then those that later versions
 * and Valkey add. */
public final class ClientLine {

    private static final int REPLY_BUFFER_MIN = 1024;
    private static final int REPLY_BUFFER_MAX = 16 * 1024;

    private ClientLine() {}

    /** Formats a client that is not running a command. The result has no line ending. */
    public static String of(Session session, long nowMillis) {
        return line(session, nowMillis, 0, 0);
    }

    /** Formats the calling client, including the buffers of its current command. */
    public static String of(Session session, long nowMillis, Args running) {
        return line(session, nowMillis, running.encodedLength(), running.lengthSum());
    }

    private static String line(Session session, long nowMillis, long commandBytes, long argumentBytes) {
        long input = session.connection().pendingInputBytes() + commandBytes;
        // Clients share one reply buffer, so report the size that Redis's per-client buffer would have.
        int buffer = Math.clamp(session.replies().output().peakLength(), REPLY_BUFFER_MIN, REPLY_BUFFER_MAX);
        long unsent = session.connection().pendingOutputBytes();
        long queued = queuedBytes(session.transaction());
        StringBuilder line = new StringBuilder(256);
        line.append("id=").append(session.id());
        line.append(" addr=").append(session.connection().remoteAddress());
        line.append(" laddr=").append(session.connection().localAddress());
        line.append(" fd=").append(session.connection().descriptor());
        line.append(" name=").append(session.options.name());
        line.append(" age=").append(seconds(nowMillis - session.createdMillis));
        line.append(" idle=").append(seconds(nowMillis - session.lastInteractionMillis()));
        line.append(" flags=").append(flags(session));
        line.append(" db=").append(session.database());
        line.append(" sub=")
                .append(session.subscriptions(Subscriptions.Kind.CHANNEL).size());
        line.append(" psub=")
                .append(session.subscriptions(Subscriptions.Kind.PATTERN).size());
        line.append(" ssub=")
                .append(session.subscriptions(Subscriptions.Kind.SHARD).size());
        line.append(" multi=")
                .append(
                        session.transaction() == null
                                ? -1
                                : session.transaction().queued().size());
        line.append(" watch=")
                .append(session.watched() == null ? 0 : session.watched().keys.size());
        line.append(" qbuf=").append(input);
        line.append(" qbuf-free=0");
        line.append(" argv-mem=").append(argumentBytes);
        line.append(" multi-mem=").append(queued);
        line.append(" rbs=").append(buffer);
        line.append(" rbp=").append(buffer);
        line.append(" obl=").append(session.replies().length());
        line.append(" oll=").append(unsent > 0 ? 1 : 0);
        line.append(" omem=").append(unsent);
        line.append(" tot-mem=").append(ClientBytes.of(session) + commandBytes + argumentBytes);
        line.append(" events=").append(unsent > 0 ? "rw" : "r");
        line.append(" cmd=").append(session.lastCommand());
        line.append(" user=").append(session.userName());
        TrackingMode tracking = session.tracking();
        line.append(" redir=").append(tracking == null ? -1 : tracking.redirect);
        line.append(" resp=").append(session.replies().protocol());
        line.append(" lib-name=").append(session.options.libraryName());
        line.append(" lib-ver=").append(session.options.libraryVersion());
        line.append(" tot-net-in=").append(session.traffic.receivedBytes());
        line.append(" tot-net-out=").append(session.replies().output().takenBytes());
        line.append(" tot-cmds=").append(session.traffic.commands());
        if (session.options.has(Flag.FOLLOWS_REDIRECTS)) {
            line.append(" capa=r");
        }
        return line.toString();
    }

    private static long seconds(long millis) {
        return Math.max(0, millis) / 1000;
    }

    private static long queuedBytes(@Nullable Transaction transaction) {
        long bytes = 0;
        if (transaction != null) {
            for (Args args : transaction.queued()) {
                bytes += args.lengthSum() + (long) args.count() * Long.BYTES;
            }
        }
        return bytes;
    }

    /** Returns the letters of the {@code flags} field. */
    public static String flags(Session session) {
        StringBuilder flags = new StringBuilder();
        flag(flags, session.options.has(Flag.MONITOR), 'O');
        flag(flags, session.kind() == Session.Kind.REPLICA && !session.options.has(Flag.MONITOR), 'S');
        flag(flags, session.kind() == Session.Kind.MASTER, 'M');
        flag(flags, session.isSubscribed(), 'P');
        flag(flags, session.inTransaction(), 'x');
        flag(flags, session.isBlocked() || session.isPostponed(), 'b');
        TrackingMode tracking = session.tracking();
        flag(flags, tracking != null, 't');
        flag(flags, tracking != null && tracking.isRedirectBroken(), 'R');
        flag(flags, tracking != null && tracking.broadcast, 'B');
        flag(flags, session.isWatchBroken(), 'd');
        flag(flags, session.isClosing(), 'c');
        flag(flags, session.isUnixSocket(), 'U');
        flag(flags, session.options.has(Flag.READS_FROM_REPLICA), 'r');
        flag(flags, session.options.has(Flag.NO_EVICT), 'e');
        flag(flags, session.options.has(Flag.NO_TOUCH), 'T');
        flag(flags, session.options.has(Flag.IMPORT_SOURCE), 'I');
        return flags.isEmpty() ? "N" : flags.toString();
    }

    private static void flag(StringBuilder flags, boolean set, char letter) {
        if (set) {
            flags.append(letter);
        }
    }
}

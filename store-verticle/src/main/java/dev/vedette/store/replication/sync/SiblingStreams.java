package dev.vedette.store.replication.sync;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.controller.agent.Siblings;
import dev.vedette.net.HostPort;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.replication.role.TailClient;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Extends this replica's stream from another replica's backlog, before a promotion. Runs on the store's event loop. */
public record SiblingStreams(
        Instance instance,
        Dataset dataset,
        Pauses pauses,
        Roles roles,
        ReplicationOutbox outbox,
        MasterConnection master,
        TailClient client)
        implements Siblings {

    /** Frees the connection to an unresponsive node. Callers stop waiting earlier. */
    private static final long TIMEOUT_MILLIS = 1000;

    /** A tail is applied in one event-loop iteration, which must not look like a failure of this server. */
    private static final int TAIL_BYTES_MAX = 32 << 20;

    @Override
    public long masterIdleMs() {
        return instance.clock.nowMillis() - master.session().lastInteractionMillis();
    }

    @Override
    public void postponeCommands(boolean postponed) {
        pauses.setPromoting(postponed);
    }

    @Override
    public void query(HostPort node, String clusterId, Consumer<@Nullable Position> done) {
        client.position(node, TIMEOUT_MILLIS, clusterId, reply -> done.accept(parse(reply)));
    }

    private static @Nullable Position parse(Reply reply) {
        if (reply instanceof Reply.Array(List<Reply> fields)
                && fields.size() >= 5
                && fields.get(0) instanceof Reply.Int(long epoch)
                && fields.get(1) instanceof Reply.Bulk(byte[] replid)
                && fields.get(2) instanceof Reply.Int(long offset)
                && fields.get(3) instanceof Reply.Bulk(byte[] previous)
                && fields.get(4) instanceof Reply.Int(long forkOffset)) {
            return new Position(epoch, ByteText.of(replid), offset, ByteText.of(previous), forkOffset);
        }
        return null;
    }

    @Override
    public void fetch(HostPort node, Position position, Consumer<@Nullable Runnable> done) {
        new Fetch(node, position.replid(), position.forkOffset()).start(done);
    }

    /** Like {@link #fetch}, for all that the node has of this server's own replication history. */
    public void fetchOwnHistory(HostPort node, Consumer<@Nullable Runnable> done) {
        new Fetch(node, dataset.replication.replid(), -1).start(done);
    }

    private final class Fetch {
        private final ReplicationState state = dataset.replication;
        private final long term = state.term();
        private final String ownReplid = state.replid();
        private final long fromOffset = dataset.changes.offset();
        private final HostPort node;
        private final String replid;
        private final long forkOffset;

        /** @param forkOffset where {@code replid} took over from this server's ID, if they differ */
        Fetch(HostPort node, String replid, long forkOffset) {
            this.node = node;
            this.replid = replid;
            this.forkOffset = forkOffset;
        }

        void start(Consumer<@Nullable Runnable> done) {
            client.tail(node, TIMEOUT_MILLIS, replid, fromOffset, reply -> {
                if (reply instanceof Reply.Bulk(byte[] tail)
                        && tail.length <= TAIL_BYTES_MAX
                        && client.isStream(tail)) {
                    done.accept(() -> apply(Buffer.buffer(tail)));
                } else {
                    String cause =
                            reply instanceof Reply.Error(String error) ? error : "the reply is too long or invalid";
                    instance.log.log(
                            Level.WARNING,
                            "Could not catch up with " + node + ", which may need a full sync: " + cause);
                    done.accept(null);
                }
            });
        }

        /** The tail fits only the position from which it was requested. */
        private boolean isUnchanged() {
            return state.isReplicaIn(term)
                    && state.replid().equals(ownReplid)
                    && dataset.changes.offset() == fromOffset
                    && state.isStreamKept()
                    && !dataset.persistence.isLoading()
                    && !dataset.appendOnly.isReloading();
        }

        private void apply(Buffer tail) {
            boolean forked = !replid.equals(ownReplid);
            String masterHost = state.masterHost();
            if (masterHost == null || !isUnchanged() || (tail.length() == 0 && !forked)) {
                return;
            }
            roles.detach(); // the link would deliver the same bytes again
            var _ = master.stop();
            int sharedBytes = forked ? Math.clamp(forkOffset - fromOffset, 0, tail.length()) : tail.length();
            master.apply(tail.slice(0, sharedBytes));
            if (forked && dataset.changes.offset() == forkOffset && state.rejectedCommand() == null) {
                outbox.sendChanges();
                state.shift(forkOffset, replid);
                outbox.sendIdentity(true, true);
                master.apply(tail.slice(sharedBytes, tail.length()));
            }
            instance.log.log(
                    Level.INFO,
                    "Caught up with " + node + ": applied " + (dataset.changes.offset() - fromOffset)
                            + " bytes of its backlog.");
            if (!dataset.control.isManaged() && state.stoppedReason() == null) {
                outbox.tell(new ToReplication.Follow(state.term(), masterHost, state.masterPort(), false));
            }
        }
    }
}

package dev.vedette.store.replication.sync;

import dev.vedette.commands.Args;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.feed.CommandFeed;
import dev.vedette.store.command.feed.FailedCommand;
import dev.vedette.store.replication.role.CommittedReaders;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.StandbyPosition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the active group's changes on a standby's master. Each batch is one transaction that ends with its {@link StandbyPosition}, and is
 * copied to the change stream byte for byte. So every copy of the standby knows where to continue. Runs on the store's event loop.
 */
public final class StandbyFeed extends CommandFeed {
    private static final long POLL_MILLIS = 2;

    private final ServerClock clock;
    private final Dataset dataset;
    private final CommittedReaders readers;
    private final Session session;

    /** The result of the batch in progress. */
    private boolean executing;

    private boolean appended;
    private @Nullable String failure;

    /** A command has failed, and the rest of its batch has been applied. The data then matches no position. */
    public static final class DivergedException extends IOException {
        private static final long serialVersionUID = 1L;

        DivergedException(String message) {
            super(message);
        }
    }

    public StandbyFeed(ServerClock clock, Dataset dataset, Dispatcher dispatcher, CommittedReaders readers) {
        super(dataset.keyspace, dispatcher, false);
        this.clock = clock;
        this.dataset = dataset;
        this.readers = readers;
        session = new Session(-1, this, clock.nowMillis());
        session.becomeMaster();
        session.options.set(Flag.SLOT_IMPORT, true);
    }

    /**
     * Applies a batch, and succeeds once it is committed.
     *
     * @param expected the position that the batch continues, or null
     * @param next the position in the batch
     */
    public Future<Void> apply(@Nullable StandbyPosition expected, StandbyPosition next, byte[] transaction) {
        Promise<Void> committed = Promise.promise();
        long term = dataset.replication.term();
        poll(committed, term, () -> {
            if (!dataset.control.site.follows(next)) {
                committed.fail("this shard no longer follows that group");
            } else if (!dataset.control.site.positions().admit(expected, next)) {
                committed.fail("the position of this shard has changed");
            } else if (dispatcher().scripts().mustDefer() || !runNow(transaction)) {
                return false;
            } else if (failure != null) {
                committed.fail(appended ? new DivergedException(failure) : new IOException(failure));
            } else {
                long end = dataset.changes.offset();
                poll(committed, term, () -> readers.committedOffset() >= end && committed.tryComplete());
            }
            return true;
        });
        return committed.future();
    }

    /** Repeats a step until it returns true, while this server remains the serving master. */
    private void poll(Promise<Void> result, long term, BooleanSupplier step) {
        clock.tick();
        if (dataset.replication.isReplica()
                || dataset.replication.term() != term
                || dataset.control.refusal() != null) {
            result.fail("this server does not serve as the master");
        } else if (!step.getAsBoolean()) {
            clock.after(POLL_MILLIS, () -> poll(result, term, step));
        }
    }

    /** Returns false if the batch has to wait. Nothing of it remains then, so the checks before it always hold when it runs. */
    private boolean runNow(byte[] transaction) {
        executing = false;
        appended = false;
        failure = null;
        add(transaction, transaction.length);
        run();
        boolean postponed = isHeldUp();
        forget();
        return !postponed;
    }

    @Override
    public void resume() {}

    @Override
    public Session session() {
        return session;
    }

    @Override
    protected @Nullable String refusal(Args args) {
        executing = args.is(0, "exec");
        return null;
    }

    @Override
    protected void ran(byte[] bytes, int from, int to) {
        append(() -> dataset.changes.append(bytes, from, to - from));
    }

    @Override
    protected void ranLong(ByteQueue bytes, long count) {
        append(() -> dataset.changes.append(bytes));
    }

    private void append(Runnable copy) {
        appended = true;
        dataset.changes.markTime();
        copy.run();
        dataset.changes.forgetSelected();
    }

    /** A transaction that has begun to run must reach the replicas, even if one of its commands fails. */
    @Override
    protected boolean tolerates(FailedCommand failed) {
        failure = Objects.requireNonNullElse(failure, failed.name() + " failed: " + failed.error());
        boolean begun = executing && !failed.error().startsWith("EXECABORT");
        if (begun) {
            dataset.changes.annotate(FailedCommand.EXPECTED);
        }
        return begun;
    }

    @Override
    protected void rejected(FailedCommand failed) {}

    @Override
    protected void broken(String error) {
        failure = error;
    }

    @Override
    public void closeNow() {}

    @Override
    public String remoteAddress() {
        return "standby:0";
    }

    @Override
    public String localAddress() {
        return "";
    }
}

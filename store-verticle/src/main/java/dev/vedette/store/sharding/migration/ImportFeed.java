package dev.vedette.store.sharding.migration;

import dev.vedette.commands.Args;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.feed.CommandFeed;
import dev.vedette.store.command.feed.FailedCommand;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands of a slot migration on the target. Like a master's stream, they see expired keys as live, and are
 * copied to the change stream byte for byte, so that the AOF and the replicas receive them.
 */
final class ImportFeed extends CommandFeed {

    private final Dataset dataset;
    private final Session session;
    private final Function<Args, @Nullable String> guard;
    private @Nullable String failure;

    /** @param guard returns why a command must not run, or null */
    public ImportFeed(
            Dataset dataset,
            Dispatcher dispatcher,
            long sessionId,
            long nowMillis,
            Function<Args, @Nullable String> guard) {
        super(dataset.keyspace, dispatcher, false);
        this.dataset = dataset;
        this.guard = guard;
        session = new Session(sessionId, this, nowMillis);
        session.becomeMaster();
        session.options.set(Flag.SLOT_IMPORT, true);
    }

    /** Buffers the next bytes, which may end inside a command. {@link #resume} applies them. */
    public void receive(byte[] bytes) {
        add(bytes, bytes.length);
    }

    /** Applies the buffered commands until one fails or {@link #isHeldUp is postponed}. */
    @Override
    public void resume() {
        if (failure == null) {
            run();
        }
    }

    /** Returns why the feed has stopped for good, or null. */
    public @Nullable String failure() {
        return failure;
    }

    /** Returns whether every byte received has been applied. */
    public boolean isDrained() {
        return waitingBytes() == 0 && pendingInputBytes() == 0;
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    protected @Nullable String refusal(Args args) {
        return guard.apply(args);
    }

    @Override
    protected void ran(byte[] bytes, int from, int to) {
        dataset.changes.append(bytes, from, to - from);
    }

    @Override
    protected void ranLong(ByteQueue bytes, long count) {
        dataset.changes.append(bytes);
    }

    @Override
    protected boolean tolerates(FailedCommand failed) {
        return false;
    }

    @Override
    protected void rejected(FailedCommand failed) {
        failure = failed.name() + " failed: " + failed.error();
    }

    @Override
    protected void broken(String error) {
        failure = error;
    }

    @Override
    public void closeNow() {}

    @Override
    public String remoteAddress() {
        return "slot-import:0";
    }

    @Override
    public String localAddress() {
        return "";
    }
}

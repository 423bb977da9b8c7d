package dev.vedette.store.family.replication;

import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.Siblings.Position;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.replication.sync.SiblingStreams;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The forms of REPLICAOF and REPLCONF with which a replica catches up with another before its promotion. */
public record CatchUpCommands(
        Instance instance, Dataset dataset, Dispatcher dispatcher, ControlAgent control, SiblingStreams siblings) {

    /** The sentinel's promotion and PINGs wait behind the command. */
    private static final long LIMIT_MILLIS = 400;

    private static final Pattern ADDRESS = Pattern.compile(".+:\\d{1,5}");

    /** REPLCONF POSITION cluster: returns the epoch, the replication ID and offset, and the previous ID with its last offset. */
    void position(Call call) {
        ReplicationState state = dataset.replication;
        Position position = control.position(call.args().text(2), state.replid2(), state.secondOffset() - 1);
        if (position == null || dataset.persistence.isLoading() || state.rejectedCommand() != null) {
            call.fail("ERR This server has no replication history of that cluster");
        } else {
            call.out().array(5);
            call.out().integer(position.epoch());
            call.out().bulk(position.replid());
            call.out().integer(position.offset());
            call.out().bulk(position.previousReplid());
            call.out().integer(position.forkOffset());
        }
    }

    /**
     * REPLICAOF host:port CATCHUP: applies the part of the stream that only the replica at that address has. It sends the replication
     * credentials there, so it needs the permission for REPLICAOF, which every sentinel has. Redis rejects it as an invalid port.
     */
    void catchUp(Call call) {
        String address = call.args().text(1);
        HostPort source = ADDRESS.matcher(address).matches() ? HostPort.parseOrNull(address) : null;
        if (source == null) {
            call.fail("ERR CATCHUP needs an address of the form host:port");
        } else if (!call.mayBlock() || !call.onReplica()) {
            call.fail("ERR CATCHUP is only allowed on a replica and outside a transaction");
        } else {
            DeferredCall reply = call.defer(DeferredCall.Work.ADMIN);
            // A fetch can fail at once, but the wait must not end inside this command.
            instance.clock.after(1, () -> siblings.fetchOwnHistory(source, apply -> finish(reply, apply)));
            instance.clock.after(LIMIT_MILLIS, () -> finish(reply, null));
        }
    }

    private void finish(DeferredCall reply, @Nullable Runnable apply) {
        dispatcher.scripts().afterwards(() -> {
            if (apply == null) {
                reply.finish("ERR Could not fetch the replication stream from that server");
            } else if (reply.isWanted()) {
                apply.run();
                reply.complete(out -> out.integer(dataset.changes.offset()));
            }
        });
    }
}

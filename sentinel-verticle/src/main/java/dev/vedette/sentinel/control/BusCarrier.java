package dev.vedette.sentinel.control;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.controller.Transport;
import dev.vedette.wire.bus.VoterMessage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries requests and replies between voters over the clustered event bus. Both are published as records, because
 * {@link MemberBus#ask} confirms each request with every member, which is too expensive for Raft's heartbeats.
 */
public final class BusCarrier {

    private final MemberBus bus;
    private final Context busContext;
    private final Context context;
    private final String self;
    private final BooleanSupplier passwordRequired;
    private final PeerChannel.Receiver receiver;
    private final Map<Long, Promise<Buffer>> pending = new HashMap<>();

    /** Accessed only on {@link #busContext}. */
    private MemberBus.@Nullable Subscription subscription;

    /** Starts at a random number, so that a reply to an earlier process matches no request. */
    private long lastId = ThreadLocalRandom.current().nextLong(1L << 50);

    /**
     * Subscribes to this voter's address.
     *
     * @param busContext a context of the clustered Vert.x instance
     * @param context the context that calls this object and runs the receiver
     * @param self this voter's name on the bus
     * @param passwordRequired returns true while the direct links need a password. A bus without a cluster secret
     *     would bypass that password, so it is then not used
     */
    public BusCarrier(
            MemberBus bus,
            Context busContext,
            Context context,
            String self,
            BooleanSupplier passwordRequired,
            PeerChannel.Receiver receiver) {
        this.bus = bus;
        this.busContext = busContext;
        this.context = context;
        this.self = self;
        this.passwordRequired = passwordRequired;
        this.receiver = receiver;
        busContext.runOnContext(v -> subscription = bus.subscribe(
                VoterMessage.addressOf(self),
                VoterMessage.class,
                message -> context.runOnContext(w -> received(message))));
    }

    /** Returns false if the bus would be less protected than the direct links. */
    public boolean isUsable() {
        return bus.isAuthenticated() || !passwordRequired.getAsBoolean();
    }

    Future<Buffer> request(String peer, String topic, Buffer body, long timeoutMs) {
        long id = ++lastId;
        Promise<Buffer> reply = Promise.promise();
        pending.put(id, reply);
        long timer = context.owner().setTimer(timeoutMs, _ -> reply.tryFail("no reply on the event bus"));
        send(peer, new VoterMessage(self, id, VoterMessage.REQUEST, topic, body));
        return reply.future().andThen(done -> {
            pending.remove(id);
            context.owner().cancelTimer(timer);
        });
    }

    private void received(VoterMessage message) {
        if (!isUsable()) {
            return;
        }
        if (message.kind().equals(VoterMessage.REQUEST)) {
            receiver.receive(message.topic(), message.body())
                    .onSuccess(body -> reply(message, VoterMessage.REPLY, body))
                    .onFailure(failure ->
                            reply(message, VoterMessage.FAILURE, Buffer.buffer(String.valueOf(failure.getMessage()))));
            return;
        }
        Promise<Buffer> reply = pending.get(message.id());
        if (reply != null && message.kind().equals(VoterMessage.REPLY)) {
            reply.tryComplete(message.body());
        } else if (reply != null) {
            reply.tryFail(new Transport.Refused(message.body().toString()));
        }
    }

    private void reply(VoterMessage request, String kind, Buffer body) {
        send(request.from(), new VoterMessage(self, request.id(), kind, "", body));
    }

    private void send(String peer, VoterMessage message) {
        busContext.runOnContext(v -> bus.publish(VoterMessage.addressOf(peer), message));
    }

    /** Unsubscribes. Requests in progress time out. */
    public void close() {
        busContext.runOnContext(v -> {
            if (subscription != null) {
                subscription.end();
            }
        });
    }
}

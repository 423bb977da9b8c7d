package dev.vedette.consensus;

import dev.vedette.controller.Voter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Sends requests to other members, with timeouts. Tracks each voter's current address, because Ratis's membership
 * keeps the address that a voter had when it was added. Runs on the member's context.
 */
final class Peers {

    private final Context context;
    private final Carrier carrier;
    private final Supplier<Voter> self;

    private final Map<String, String> addresses = new HashMap<>();

    Peers(Context context, Carrier carrier, Supplier<Voter> self) {

        this.context = context;
        this.carrier = carrier;
        this.self = self;
    }

    /** Records the address at which a voter was last seen. */
    void learn(Voter voter) {
        addresses.put(voter.id(), voter.address());
    }

    /** Forgets the addresses of all other voters. */
    void retain(Collection<String> voterIds) {
        addresses.keySet().retainAll(voterIds);
    }

    /** Returns the voter with its newest known address. */
    Voter locate(Voter voter) {
        Voter me = self.get();
        return voter.id().equals(me.id())
                ? me
                : new Voter(voter.id(), addresses.getOrDefault(voter.id(), voter.address()));
    }

    /** Sends a request and returns the payload of its reply, on the context. */
    Future<Buffer> send(Voter to, Envelope.Kind kind, String groupId, Buffer payload, long timeoutMs) {
        Voter target = locate(to);

        Promise<Buffer> reply = Promise.promise();
        long timer = context.owner()
                .setTimer(
                        timeoutMs,
                        id -> reply.tryFail(new ConsensusException(
                                "no reply from " + target.address() + " within " + timeoutMs + " ms")));
        carrier.send(target, new Envelope(kind, to.id(), groupId, self.get(), payload).encode())
                .onComplete(result -> context.runOnContext(v -> {
                    context.owner().cancelTimer(timer);
                    if (result.succeeded()) {

                        reply.tryComplete(result.result());
                    } else {
                        reply.tryFail(result.cause());
                    }
                }));
        return reply.future().map(Envelope::payloadOf);
    }
}

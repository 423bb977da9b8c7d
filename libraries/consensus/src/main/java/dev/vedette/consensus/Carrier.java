package dev.vedette.consensus;

import dev.vedette.controller.Voter;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/** Transports opaque requests between voters. The carrier authenticates its peers; this package trusts them. */
@FunctionalInterface
public interface Carrier {

    /**
     * Delivers a request to {@link ConsensusMember#receive} at the voter's address, and returns its reply. Called on
     * the member's context. Requests may be lost, duplicated or reordered, and the future need not complete.
     *
     * @param to the receiver; its id is empty if the sender does not know it yet
     */
    Future<Buffer> send(Voter to, Buffer request);
}

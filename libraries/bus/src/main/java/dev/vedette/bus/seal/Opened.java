package dev.vedette.bus.seal;

import io.vertx.core.buffer.Buffer;

/** The result of decrypting and verifying a record. */
public sealed interface Opened {

    /**
     * The record is authentic: a cluster member created it for this destination.
     *
     * @param sender the sender's random ID, which is new for each process start
     * @param number the sender's sequence number; the caller must check it for replays
     * @param from the sender's human-readable name
     */
    record Content(String sender, long number, String from, Buffer bytes) implements Opened {}

    /**
     * The record was rejected.
     *
     * @param from the sender's claimed name; not authenticated, but sanitized for logging
     */
    record Refused(RejectionReason why, String from) implements Opened {}
}

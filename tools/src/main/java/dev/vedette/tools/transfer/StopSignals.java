package dev.vedette.tools.transfer;

import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Turns SIGINT, SIGTERM and SIGHUP into an interrupt of the thread that created it. Thread-safe. */
final class StopSignals {

    private final Thread worker = Thread.currentThread();
    private boolean interrupts = true;
    private boolean awaitsCutOver;
    private @Nullable String received;

    /** Handles a signal, given by a name such as {@code INT}. */
    synchronized void receive(String name) {
        // A closed terminal is no decision to cut over.
        if (awaitsCutOver && !name.equals("HUP")) {
            awaitsCutOver = false;
        } else if (interrupts) {
            received = name;
            worker.interrupt();
        }
    }

    /** Makes the next SIGINT or SIGTERM end {@link #awaitsCutOver} instead of the transfer. */
    synchronized void expectCutOver() {
        awaitsCutOver = true;
    }

    synchronized boolean awaitsCutOver() {
        return awaitsCutOver;
    }

    synchronized void requireNone() {
        if (received != null) {
            throw new CancellationException();
        }
    }

    /** Throws if a signal has arrived, and ignores all later ones. */
    synchronized void commit() {
        requireNone();
        interrupts = false;
    }

    /** Ignores later signals and clears the calling thread's interrupt. Returns the signal that caused it, or null. */
    synchronized @Nullable String stopInterrupting() {
        interrupts = false;
        Thread.interrupted();
        return received;
    }
}

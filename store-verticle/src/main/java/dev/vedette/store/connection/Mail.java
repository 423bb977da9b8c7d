package dev.vedette.store.connection;

/**
 * The record types exchanged between the store's event loop and an I/O loop. A record's subject is a socket's slot
 * number.
 */
final class Mail {

    // ------------------------------------------------------------------ orders to the I/O loop

    /** Register the attached {@link LoopSocket}. The response is {@link #SERVED} or {@link #CLOSED}. */
    static final int ADOPT = 0;
    /** Queue the payload. */
    static final int WRITE = 1;
    /** Queue the attached buffer. */
    static final int WRITE_PIECE = 2;
    /** Use the attached array as the current pub/sub message for all sockets. */
    static final int MESSAGE = 3;
    /** Queue the current message as a RESP2 array. */
    static final int WRITE_MESSAGE = 4;
    /** Queue the current message as a RESP3 push. */
    static final int WRITE_PUSH = 5;

    static final int FLUSH = 6;
    /** Send {@link #WRITABLE} as soon as the socket is writable. */
    static final int AWAIT_WRITABLE = 7;

    static final int START_READING = 8;
    static final int STOP_READING = 9;
    static final int CLOSE_AFTER_WRITES = 10;
    static final int HALF_CLOSE_AFTER_WRITES = 11;
    static final int HANG_UP = 12;
    /**
     * Return the socket. The response is {@link #RELEASED}, {@link #CLOSED}, or {@link #SERVED} if it has unsent bytes.
     */
    static final int RELEASE = 13;

    // ------------------------------------------------------------------ reports to the store's loop

    /** The socket is registered with the I/O loop and accepts orders. Reading is off. */
    static final int SERVED = 20;
    /** The payload is a {@code ParsedRead}. */
    static final int READ = 21;

    static final int WRITABLE = 22;
    /** The peer has half-closed the connection and may still be waiting for replies. */
    static final int END_OF_INPUT = 23;
    /** The socket failed with the attached exception. */
    static final int FAILED = 24;
    /** The socket is deregistered from the I/O loop, and its slot is free. */
    static final int RELEASED = 25;
    /** The socket has closed, and its slot is free. */
    static final int CLOSED = 26;

    private Mail() {}
}

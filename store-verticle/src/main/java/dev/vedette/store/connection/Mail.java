package dev.vedette.store.connection;

/** The kinds of record between the store's event loop and an I/O loop. A record's subject is the slot of a socket. */
final class Mail {

    // ------------------------------------------------------------------ orders to the I/O loop

    /** Register the attached {@link LoopSocket}. Answered by {@link #SERVED} or {@link #CLOSED}. */
    static final int ADOPT = 0;
    /** Queue the payload. */
    static final int WRITE = 1;
    /** Queue the attached buffer. */
    static final int WRITE_PIECE = 2;
    /** The attached array is the current pub/sub message, for all sockets. */
    static final int MESSAGE = 3;
    /** Queue the current message as a RESP2 array. */
    static final int WRITE_MESSAGE = 4;
    /** Queue the current message as a RESP3 push. */
    static final int WRITE_PUSH = 5;

    static final int FLUSH = 6;
    /** Answered by {@link #WRITABLE}, as soon as that is so. */
    static final int AWAIT_WRITABLE = 7;

    static final int START_READING = 8;
    static final int STOP_READING = 9;
    static final int CLOSE_AFTER_WRITES = 10;
    static final int HANG_UP = 11;
    /** Give the socket back. Answered by {@link #RELEASED}, {@link #CLOSED}, or {@link #SERVED} if it has unsent bytes. */
    static final int RELEASE = 12;

    // ------------------------------------------------------------------ reports to the store's loop

    /** The socket is on the I/O loop and takes orders. It is not being read. */
    static final int SERVED = 20;
    /** The payload is a {@link ParsedRead}. */
    static final int READ = 21;

    static final int WRITABLE = 22;
    /** The peer sends no more, but may still wait for replies. */
    static final int END_OF_INPUT = 23;
    /** The attached exception came from the socket. */
    static final int FAILED = 24;
    /** The socket is on no loop. Frees the slot. */
    static final int RELEASED = 25;
    /** Frees the slot. */
    static final int CLOSED = 26;

    private Mail() {}
}

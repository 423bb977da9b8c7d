package dev.vedette.replication.primary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * Places REPLCONF CONFIRM between the commands of one replica's stream, and checks the replies. Neither side counts these bytes, so they reach no
 * backlog and no AOF.
 */
final class ConfirmationRequests {

    private static final long NOWHERE = Long.MAX_VALUE;

    private long dueAt = NOWHERE;
    private long sent;
    private long confirmed;

    /**
     * Returns the stream position at which a request is due, or Long.MAX_VALUE if the newest one has been sent.
     *
     * @param streamEnd the end of the backlog, which is never inside a command or a transaction
     */
    long dueAt(long newest, long streamEnd) {
        if (dueAt == NOWHERE && newest > sent) {
            dueAt = streamEnd;
        }
        return dueAt;
    }

    /** Returns the request to send. The newest number also confirms all earlier ones. */
    ByteBuf take(long newest) {
        dueAt = NOWHERE;
        sent = newest;
        String number = Long.toString(newest);
        String request = "*3\r\n$8\r\nREPLCONF\r\n$7\r\nCONFIRM\r\n$" + number.length() + "\r\n" + number + "\r\n";
        return Unpooled.wrappedBuffer(request.getBytes(StandardCharsets.US_ASCII));
    }

    /** Records a reply, unless it is to a request that has not been sent. */
    void replied(long number) {
        if (number <= sent) {
            confirmed = Math.max(confirmed, number);
        }
    }

    long confirmed() {
        return confirmed;
    }
}

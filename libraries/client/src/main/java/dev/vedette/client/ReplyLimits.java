package dev.vedette.client;

import dev.vedette.wire.resp.RespDecoder;

/**
 * The limits on one reply. A reply that exceeds one closes the connection.
 *
 * @param bulkBytes the maximum length of a bulk string
 * @param elements the maximum number of elements, over all nested arrays
 * @param lineBytes the maximum length of a simple string or an error; MONITOR sends each command as one
 */
public record ReplyLimits(int bulkBytes, int elements, int lineBytes) {

    public static final ReplyLimits DEFAULT =
            new ReplyLimits(RespDecoder.DEFAULT_BULK_BYTES_MAX, RespDecoder.DEFAULT_PARTS_MAX);

    /** Uses the default line limit. */
    public ReplyLimits(int bulkBytes, int elements) {
        this(bulkBytes, elements, RespDecoder.LINE_BYTES_MAX);
    }
}

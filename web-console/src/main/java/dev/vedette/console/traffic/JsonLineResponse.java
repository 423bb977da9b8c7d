package dev.vedette.console.traffic;

import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;

/**
 * Streams an HTTP response of one JSON object per line. The total size is limited, which also limits buffering for a
 * slow browser.
 */
final class JsonLineResponse {

    private static final int LINES_MAX = 2000;
    private static final int BYTES_MAX = 2 << 20;

    private final HttpServerResponse response;
    private int lines;

    JsonLineResponse(HttpServerResponse response) {
        this.response = response;
    }

    /** Sends the response headers, which signal to the page that the stream has started. */
    void begin() {
        if (!response.headWritten()) {
            response.setChunked(true)
                    .putHeader("Content-Type", "application/x-ndjson")
                    .putHeader("Cache-Control", "no-store")
                    .putHeader("X-Accel-Buffering", "no")
                    .write("\n");
        }
    }

    void add(JsonObject line) {
        begin();
        lines++;
        response.write(line.toBuffer().appendString("\n"));
    }

    boolean isFull() {
        return lines >= LINES_MAX || response.bytesWritten() >= BYTES_MAX;
    }

    void end(JsonObject lastLine) {
        if (!response.closed()) {
            add(lastLine);
            response.end();
        }
    }
}

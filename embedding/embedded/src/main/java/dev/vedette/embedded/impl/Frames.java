package dev.vedette.embedded.impl;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages between a JVM and its child process. Each is one line: a marker, then URL-encoded fields. The marker
 * distinguishes messages from the child JVM's own output, such as warnings and crash reports.
 */
final class Frames {

    /** The first field of a message from the child. A log record has a logger name, a level and a text. */
    enum Kind {
        LOG,
        REPLY,
        ILLEGAL_ARGUMENT,
        ILLEGAL_STATE,
        FAILED
    }

    private static final String MARKER = "#vedette";

    private Frames() {}

    static String encode(List<String> fields) {
        StringBuilder line = new StringBuilder(MARKER);
        for (String field : fields) {
            line.append(' ').append(URLEncoder.encode(field, StandardCharsets.UTF_8));
        }
        return line.toString();
    }

    /** Returns the fields, or null if the line is not a message. */
    static @Nullable List<String> decode(String line) {
        String[] parts = line.split(" ", -1);
        if (!parts[0].equals(MARKER)) {
            return null;
        }
        List<String> fields = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            fields.add(URLDecoder.decode(parts[i], StandardCharsets.UTF_8));
        }
        return fields;
    }
}

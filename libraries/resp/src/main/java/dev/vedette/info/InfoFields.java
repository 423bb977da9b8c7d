package dev.vedette.info;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Parsed INFO output, with sections and fields in their original order. Lines that are not {@code field:value} are
 * skipped. Values are untrusted and may contain anything except a line break.
 *
 * @param sections the fields of each section, by its name as sent, such as {@code Replication}
 */
public record InfoFields(Map<String, Map<String, String>> sections) {

    /** Further fields are dropped. No real server has this many. */
    public static final int FIELDS_MAX = 4000;

    /** Longer values are truncated to this many characters. */
    public static final int VALUE_LENGTH_MAX = 2000;

    public static final InfoFields EMPTY = new InfoFields(Map.of());

    /** Receives the lines of INFO output in order. */
    @FunctionalInterface
    public interface Visitor {
        /** Receives a section header, even if the section has no fields. */
        default void section(String name) {}

        void field(String name, String value);
    }

    /** Passes every header and field to the visitor, without size limits. Accepts CRLF and LF line endings. */
    public static void scan(String text, Visitor visitor) {
        int at = 0;
        while (at < text.length()) {
            int end = text.indexOf('\n', at);
            end = end < 0 ? text.length() : end;
            String line = text.substring(at, end > at && text.charAt(end - 1) == '\r' ? end - 1 : end);
            at = end + 1;
            int colon = line.indexOf(':');
            if (line.startsWith("#")) {
                visitor.section(line.substring(1).strip());
            } else if (colon > 0) {
                visitor.field(line.substring(0, colon), line.substring(colon + 1));
            }
        }
    }

    /** Parses INFO output, within {@link #FIELDS_MAX} and {@link #VALUE_LENGTH_MAX}. Omits empty sections. */
    public static InfoFields parse(String text) {
        Map<String, Map<String, String>> sections = new LinkedHashMap<>();
        scan(text, new Visitor() {
            private String section = "";
            private int fields;

            @Override
            public void section(String name) {
                section = name;
            }

            @Override
            public void field(String name, String value) {
                if (fields++ < FIELDS_MAX) {
                    sections.computeIfAbsent(section, first -> new LinkedHashMap<>())
                            .put(name, value.substring(0, Math.min(value.length(), VALUE_LENGTH_MAX)));
                }
            }
        });
        sections.replaceAll((name, values) -> Collections.unmodifiableMap(values));
        return new InfoFields(Collections.unmodifiableMap(sections));
    }

    /** Returns a field's value from any section, or an empty string if it is absent. */
    public String text(String field) {
        for (Map<String, String> values : sections.values()) {
            String value = values.get(field);
            if (value != null) {
                return value;
            }
        }
        return "";
    }

    /** Returns a field as an integer, or {@code missing} if it is absent or not an integer. */
    public long number(String field, long missing) {
        return whole(text(field), missing);
    }

    /** Splits a value such as {@code ip=1.2.3.4,port=6379,state=online} into a map. */
    public static Map<String, String> parts(String value) {
        Map<String, String> parts = new LinkedHashMap<>();
        for (String part : value.split(",")) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                parts.put(part.substring(0, equals), part.substring(equals + 1));
            }
        }
        return parts;
    }

    /** Parses an integer, or returns {@code missing} if the text is not one. */
    public static long whole(String text, long missing) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException absentOrOther) {
            return missing;
        }
    }
}

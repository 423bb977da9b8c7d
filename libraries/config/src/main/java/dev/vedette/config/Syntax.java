package dev.vedette.config;

import java.util.List;

/**
 * Parses, formats and rewrites one type of directive value.
 *
 * <p>Values are immutable: Boolean, Long and String for the plain types, records and lists for the others. Parsing the
 * output of {@link #show} yields an equal value.
 */
public interface Syntax {

    /**
     * Parses the arguments that follow the directive's name.
     *
     * @param words exactly one for a single-argument directive, which the caller has checked; any number otherwise
     * @param current the current value, for directives that change only part of it
     */
    ParsedValue read(List<String> words, Object current);

    /** Formats the value for CONFIG GET. */
    default String show(Object value) {
        return value.toString();
    }

    /**
     * Formats the value as configuration file lines.
     *
     * @param name the directive's primary name
     * @return the lines in order; empty if omitting the directive expresses the value
     */
    default List<RewriteLine> rewrite(String name, Object value, Object defaultValue) {
        return List.of(new RewriteLine(name + " " + show(value), !value.equals(defaultValue)));
    }

    /** Returns lines that set this value regardless of earlier lines, even if it is the default. */
    default List<String> override(String name, Object value, Object defaultValue) {
        return rewrite(name, value, defaultValue).stream()
                .map(RewriteLine::text)
                .toList();
    }

    /**
     * One line for CONFIG REWRITE.
     *
     * @param text the whole line
     * @param forced true if the line must be added when missing, false if it only replaces an existing line
     */
    record RewriteLine(String text, boolean forced) {}
}

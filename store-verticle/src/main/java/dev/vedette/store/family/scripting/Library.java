package dev.vedette.store.family.scripting;

import dev.vedette.syntax.Words;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A function library: its source and the functions it registered. */
final class Library {

    /** Reports an invalid library. The message has no error code. */
    static final class BadLibraryException extends Exception {
        private static final long serialVersionUID = 1L;

        BadLibraryException(String text) {
            super(text, null, false, false);
        }

        /** Returns the error reply. */
        String error() {
            return "ERR " + getMessage();
        }
    }

    record Function(Script script, @Nullable String description) {}

    private static final String NAMES =
            "Library names can only contain letters, numbers, or underscores(_) and must be at least one character long";

    private final String name;
    private final byte[] source;
    private final int codeFrom;
    /** Keyed by name, in registration order. */
    final Map<String, Function> functions = new LinkedHashMap<>();

    private Library(String name, byte[] source, int codeFrom) {
        this.name = name;
        this.source = source;
        this.codeFrom = codeFrom;
    }

    /** Parses the first line of the source, {@code #!lua name=<name>}, and returns a library with no functions yet. */
    static Library of(byte[] source) throws BadLibraryException {
        if (source.length < 2 || source[0] != '#' || source[1] != '!') {
            throw new BadLibraryException("Missing library metadata");
        }
        int end = 0;
        while (end < source.length && source[end] != '\n') {
            end++;
        }
        String line = new String(source, 0, end, StandardCharsets.ISO_8859_1);
        List<String> words = Words.split(line);
        if (end == source.length || words == null || words.isEmpty()) {
            throw new BadLibraryException("Invalid library metadata");
        }
        String name = name(words);
        if (name == null) {
            throw new BadLibraryException("Library name was not given");
        }
        checkName(name);
        String engine = words.getFirst().substring(2);
        if (!engine.equalsIgnoreCase("lua")) {
            throw new BadLibraryException("Engine '" + engine + "' not found");
        }
        return new Library(name, source, end);
    }

    private static @Nullable String name(List<String> words) throws BadLibraryException {
        String name = null;
        for (String word : words.subList(1, words.size())) {
            if (!word.toLowerCase(Locale.ROOT).startsWith("name=")) {
                throw new BadLibraryException("Invalid metadata value given: " + word);
            }
            if (name != null) {
                throw new BadLibraryException("Invalid metadata value, name argument was given multiple times");
            }
            name = word.substring(5);
        }
        return name;
    }

    /** Checks that a library or function name has only letters, digits and underscores. */
    static void checkName(String name) throws BadLibraryException {
        if (!name.matches("[a-zA-Z0-9_]+")) {
            throw new BadLibraryException(NAMES);
        }
    }

    String name() {
        return name;
    }

    byte[] source() {
        return source;
    }

    /** Returns the offset of the Lua code. It includes the first line break, which preserves line numbers. */
    int codeFrom() {
        return codeFrom;
    }
}

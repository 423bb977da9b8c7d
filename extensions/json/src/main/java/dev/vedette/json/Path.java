package dev.vedette.json;

import dev.vedette.syntax.ByteText;
import java.util.List;

/**
 * A parsed path.
 *
 * @param text the path in JSONPath syntax
 * @param legacy whether the client used the legacy syntax, which replies with one result instead of a list
 */
record Path(String text, boolean legacy, List<Selector.Segment> segments) {

    private static final Path ROOT = new Path("$", false, List.of());
    /** The default of optional path arguments. */
    static final Path LEGACY_ROOT = new Path("$", true, List.of());

    private static final int QUOTED_MAX = 128;

    static Path parse(String text) {
        if (text.equals("$")) {
            return ROOT;
        }
        if (text.equals(".")) {
            return LEGACY_ROOT;
        }
        boolean legacy = !(text.startsWith("$") && ".[ \t\r\n".indexOf(text.charAt(1)) >= 0);
        String full = !legacy ? text : text.startsWith(".") ? "$" + text : "$." + text;
        return new Path(full, legacy, PathParser.parse(full));
    }

    /** Returns the JSONPath of an entry, given that of its container. */
    static String child(String container, Cursor entry) {
        Packed name = entry.nameOrNull();
        return container + "[" + (name == null ? Integer.toString(entry.position()) : name.toString()) + "]";
    }

    boolean isRoot() {
        return segments.isEmpty();
    }

    /** Returns the error for a path without a suitable match. The suffix may name the expected kind. */
    Refusal missing(String suffix) {
        return new Refusal("ERR Path '" + quoted(text) + "' does not exist" + suffix);
    }

    /** Shortens text for an error reply, and converts it to a byte string. */
    static String quoted(String text) {
        String shown = text.length() <= QUOTED_MAX ? text : text.substring(0, QUOTED_MAX) + "...";
        return ByteText.encode(shown);
    }
}

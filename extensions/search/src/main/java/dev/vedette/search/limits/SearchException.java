package dev.vedette.search.limits;

/** An expected failure of a search command. Its message is the error reply. */
public final class SearchException extends RuntimeException {

    private static final int EXCERPT_CHARS_MAX = 128;

    public SearchException(String reply) {
        super(reply, null, false, false);
    }

    /** Shortens a client's text for an error message. */
    public static String excerpt(String text) {
        return text.length() > EXCERPT_CHARS_MAX ? text.substring(0, EXCERPT_CHARS_MAX) + "..." : text;
    }

    public String reply() {
        return String.valueOf(getMessage());
    }
}

package dev.vedette.search.limits;

/** An expected failure of a search command. Its message is the error reply. */
public final class SearchException extends RuntimeException {

    public SearchException(String reply) {
        super(reply, null, false, false);
    }

    public String reply() {
        return String.valueOf(getMessage());
    }
}

package dev.vedette.json;

/**
 * Aborts a JSON command from within a parser or a recursive evaluation. The message is the error reply, as a byte
 * string. {@link JsonCall} catches it. Documents are immutable, so an aborted command has changed nothing.
 */
final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Whether the input is a document that another server may accept, as opposed to a malformed one. */
    final boolean unsupported;

    Refusal(String reply) {
        this(reply, false);
    }

    private Refusal(String reply, boolean unsupported) {
        super(reply, null, false, false);
        this.unsupported = unsupported;
    }

    static Refusal unsupported(String reply) {
        return new Refusal(reply, true);
    }

    String reply() {
        return String.valueOf(getMessage());
    }
}

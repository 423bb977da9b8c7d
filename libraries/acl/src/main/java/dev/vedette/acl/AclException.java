package dev.vedette.acl;

/** The configured users are invalid, so the server must not start. */
public final class AclException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int line;

    AclException(String message) {
        this(message, -1);
    }

    AclException(String message, int line) {
        super(message, null, false, false);
        this.line = line;
    }

    /** Returns the index of the invalid {@link UserLine}, or -1 if the error is not a syntax error in one line. */
    public int line() {
        return line;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}

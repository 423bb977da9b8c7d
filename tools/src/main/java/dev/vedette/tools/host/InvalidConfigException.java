package dev.vedette.tools.host;

/** A configuration that a server would refuse. */
public final class InvalidConfigException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String text;

    public InvalidConfigException(String text, Exception cause) {
        super(cause.getMessage(), cause);
        this.text = text;
    }

    /** Returns the server's full report, with one byte per char. */
    public String text() {
        return text;
    }
}

package dev.vedette.wire.resp;

/**
 * Thrown for invalid RESP; the connection cannot be read any further. If a {@link CommandDecoder} throws it, the
 * message is Redis's error reply, without the leading dash and the CRLF.
 */
public final class RespFormatException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String text;

    RespFormatException(String message) {
        super(message);
        this.text = message;
    }

    @Override
    public String getMessage() {
        return text;
    }
}

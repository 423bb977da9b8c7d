package dev.vedette.search.document;

/** A value that does not fit its attribute's type. The message is the cause, without the attribute's name. */
final class InvalidValueException extends RuntimeException {

    InvalidValueException(String cause) {
        super(cause, null, false, false);
    }
}

package dev.vedette.syntax;

import java.io.IOException;

/** Thrown if a file is not readable line-based text. The message names the problem and, if known, the line. */
public final class UnreadableTextException extends IOException {

    private static final long serialVersionUID = 1L;

    UnreadableTextException(String message) {
        super(message);
    }
}

package dev.vedette.console.api;

import org.jetbrains.annotations.ApiStatus;

/** An expected failure of a request. Its message is shown to the user. */
@ApiStatus.Internal
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;

    public Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** Returns the HTTP status code for the response. */
    public int status() {
        return status;
    }
}

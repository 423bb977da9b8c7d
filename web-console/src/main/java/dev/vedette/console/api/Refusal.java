package dev.vedette.console.api;

import dev.vedette.messages.Message;
import org.jetbrains.annotations.ApiStatus;

/** An expected failure of a request. Its message is shown to the user. */
@ApiStatus.Internal
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;

    private final transient Message reason;

    public Refusal(int status, Message reason) {
        super(reason.text(), null, false, false);
        this.reason = reason;
        this.status = status;
    }

    /** Returns the translatable reason of a refusal, or the plain message of any other failure. */
    public static Message reasonOf(Throwable failure) {
        return failure instanceof Refusal refusal
                ? refusal.reason
                : Message.verbatim(String.valueOf(failure.getMessage()));
    }

    /** Returns the HTTP status code for the response. */
    public int status() {
        return status;
    }
}

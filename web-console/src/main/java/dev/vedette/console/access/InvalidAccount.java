package dev.vedette.console.access;

import dev.vedette.messages.Message;

/** Rejects a change to the users, with a message that the page can translate. */
final class InvalidAccount extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final transient Message reason;

    InvalidAccount(Message reason) {
        super(reason.text());
        this.reason = reason;
    }

    Message reason() {
        return reason;
    }
}

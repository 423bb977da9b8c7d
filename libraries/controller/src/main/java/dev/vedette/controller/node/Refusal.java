package dev.vedette.controller.node;

/** A change of the group is invalid or unsafe, and nothing was changed. The message is for the operator. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    public Refusal(String reason) {
        super(reason, null, false, false);
    }
}

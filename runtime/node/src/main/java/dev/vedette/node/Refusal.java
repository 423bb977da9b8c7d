package dev.vedette.node;

/** A change of the group is invalid or unsafe, and nothing was changed. The message is for the operator. */
final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    Refusal(String reason) {
        super(reason, null, false, false);
    }
}

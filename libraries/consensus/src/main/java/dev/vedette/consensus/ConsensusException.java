package dev.vedette.consensus;

/** An expected failure of a request, such as a missing majority. The message is meant for the operator. */
public final class ConsensusException extends RuntimeException {

    private static final long serialVersionUID = 1;

    ConsensusException(String message) {
        super(message, null, false, false);
    }
}

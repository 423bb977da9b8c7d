package dev.vedette.tools.transfer.copy;

/** The stream cannot be applied any further. The message has the reason. */
final class FullSyncNeeded extends Exception {

    private static final long serialVersionUID = 1L;

    FullSyncNeeded(String reason) {
        super(reason);
    }
}

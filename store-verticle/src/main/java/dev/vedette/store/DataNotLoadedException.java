package dev.vedette.store;

import org.jetbrains.annotations.ApiStatus;

/** The server cannot start because its data cannot be loaded. The cause has been logged. */
@ApiStatus.Internal
public final class DataNotLoadedException extends Exception {

    private static final long serialVersionUID = 1L;

    DataNotLoadedException(String reason) {
        super(reason, null, false, false);
    }
}

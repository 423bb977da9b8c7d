package dev.vedette.consensus;

import java.io.IOException;
import java.nio.file.Path;

/** A voter's file is corrupt, truncated or missing, so the voter may have forgotten a vote or a log entry. */
final class DamagedFileException extends IOException {

    private static final long serialVersionUID = 1;

    DamagedFileException(Path file, String reason) {
        super("Raft file " + file + " is damaged: " + reason + ". This voter has stopped voting; no keys are affected."
                + " A majority of the other voters can add it again as a new voter, which keeps the damaged files in"
                + " a 'damaged-' subdirectory. Without such a majority, restore the file or run RECOVER-VOTERS");
    }
}

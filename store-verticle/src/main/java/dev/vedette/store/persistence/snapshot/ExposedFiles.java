package dev.vedette.store.persistence.snapshot;

import static java.lang.System.Logger.Level.WARNING;

import dev.vedette.file.Directories;
import dev.vedette.file.FileErrors;
import dev.vedette.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Makes the data files private that Redis or an earlier release left open to every account. Blocks; must not run on the event loop. */
public final class ExposedFiles {

    /** The directory may be a home or a working directory, so only names that a server gives to its files match. */
    private static final Pattern NAME = Pattern.compile("replaced-(.*\\.rdb|\\d{8}T\\d{6}Z.*)|lost-writes-.*\\.resp"
            + "|quorum-\\d+\\.json(\\.copy)?|[a-z]+-cache-\\p{XDigit}{1,8}|removed-\\p{XDigit}{40}");

    private ExposedFiles() {}

    /** @param configured the files and directories whose names come from the configuration */
    public static void restrict(Path directory, List<Path> configured, System.Logger log) {
        try {
            for (Path file : Directories.list(directory)) {
                boolean isData = configured.contains(file)
                        || NAME.matcher(file.getFileName().toString()).matches();
                if (isData && !PrivateFiles.restrict(file) && Files.isWritable(directory)) {
                    log.log(
                            WARNING,
                            "Cannot change the permissions of " + file
                                    + ", which every account can read. Run chmod -R go= on it.");
                }
            }
        } catch (IOException e) {
            log.log(WARNING, "Could not check the permissions of the data files: " + FileErrors.describe(e));
        }
    }
}

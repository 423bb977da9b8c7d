package dev.vedette.file;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A directory in which a server keeps its AOF from before a FLUSHALL or FLUSHDB. It has a manifest, hard links to the AOF's files, and
 * {@link #LENGTH_FILE}. The server keeps appending to the last of those files until its next rewrite.
 *
 * @param keys the number of keys that were deleted
 */
public record FlushCopy(Path directory, Instant time, long keys) {
    /** Holds the length of the last file at the time of the flush, in decimal. */
    public static final String LENGTH_FILE = "length-before-flush";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("before-flush-(\\d{8}T\\d{6}\\.\\d{3}Z)-(\\d{1,18})-keys");

    public static FlushCopy in(Path dataDirectory, Instant time, long keys) {
        return new FlushCopy(
                dataDirectory.resolve("before-flush-" + TIME.format(time) + "-" + keys + "-keys"), time, keys);
    }

    /** Returns the copies in a server's directory, oldest first. Blocks. */
    public static List<FlushCopy> list(Path dataDirectory) throws IOException {
        List<FlushCopy> copies = new ArrayList<>();
        for (Path entry : Directories.list(dataDirectory)) {
            Matcher name = NAME.matcher(entry.getFileName().toString());
            try {
                if (name.matches()) {
                    copies.add(new FlushCopy(
                            entry, TIME.parse(name.group(1), Instant::from), Long.parseLong(name.group(2))));
                }
            } catch (DateTimeParseException notOurs) {
                // Someone else has named this directory.
            }
        }
        return copies;
    }
}

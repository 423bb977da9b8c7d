package dev.vedette.tools.transfer.destination;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The file {@code changed.txt} in a target's backup. Each line has a {@link Changes.Kind}, a space and a URL-encoded name. The
 * first line has a checksum of the others, so that a truncated file is noticed. Earlier releases wrote none, and ignore it.
 */
final class ChangesFile {

    static final String NAME = "changed.txt";

    private static final String CHECKSUM = "CHECKSUM ";
    private static final Pattern ENTRY =
            Pattern.compile("DATABASE (0|[1-9]\\d{0,8})|(LIBRARY|INDEX|ALIAS) [\\w.*+%-]*+");
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final String BYTE_ORDER_MARK = ByteText.encode("\uFEFF");

    private ChangesFile() {}

    /** Replaces the file atomically, and fsyncs it. */
    static void write(Path file, SortedSet<String> entries) throws IOException {
        DurableFiles.publish(Files.writeString(file.resolveSibling(NAME + ".new"), format(entries)), file);
    }

    static String format(SortedSet<String> entries) {
        return Stream.concat(Stream.of(checksumLine(entries)), entries.stream())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the entries of a file with one byte per char. Accepts an editor's line ends, blank lines and byte order mark. */
    static SortedSet<String> parse(Path file, String content) throws ToolException {
        String text = content.startsWith(BYTE_ORDER_MARK) ? content.substring(BYTE_ORDER_MARK.length()) : content;
        SortedSet<String> entries = new TreeSet<>();
        String checksum = null;
        int number = 0;
        for (String line : text.lines().map(String::strip).toList()) {
            number++;
            // An empty name has lost its space.
            String entry = line.contains(" ") ? line : line + " ";
            if (checksum == null && line.startsWith(CHECKSUM)) {
                checksum = line;
            } else if (ENTRY.matcher(entry).matches()
                    && !BROKEN_ESCAPE.matcher(entry).find()) {
                entries.add(entry);
            } else if (!line.isEmpty()) {
                throw damaged(file, "line " + number + " is invalid");
            }
        }
        if (checksum != null && !checksum.equals(checksumLine(entries))) {
            throw damaged(file, "its checksum does not match, so it is truncated or was edited");
        } else if (checksum == null && entries.isEmpty()) {
            throw damaged(file, "it is empty");
        } else if (checksum == null && !text.endsWith("\n")) {
            throw damaged(file, "its last line is incomplete");
        }
        return entries;
    }

    private static String checksumLine(SortedSet<String> entries) {
        CRC32 crc = new CRC32();
        entries.forEach(entry -> crc.update(ByteText.bytes(entry + "\n")));
        return CHECKSUM + HexFormat.of().toHexDigits((int) crc.getValue());
    }

    private static ToolException damaged(Path file, String reason) {
        return ToolException.damaged("--undo cannot determine the transfer's changes, because " + file + " is damaged: "
                + reason + ". Without --undo, the backup replaces all data of the target");
    }
}

package dev.vedette.file;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Overwrites a text file in place so that a crash at any point leaves the complete old or new contents recoverable.
 *
 * <pre>
 *   before             old lines
 *   1. append          old lines  #copy of the new lines, as comments, with a checksum
 *   2. overwrite       new lines  blank lines            #copy
 *   3. truncate        new lines
 * </pre>
 *
 * <p>Each step is fsynced before the next starts. An incomplete copy is ignored, and a complete copy overrides
 * everything before it. The copy starts after the end of the new lines, so step 2 never overwrites it.
 *
 * <p>Other programs can read the file after a crash too, unless the crash happened during step 2.
 */
final class InPlaceWrite {

    /** The start of the comment line that introduces the copy. */
    static final String REMARK = "# The lines above are being replaced by those below: ";

    private static final int LINES = Pattern.MULTILINE | Pattern.UNIX_LINES;
    private static final Pattern BEGINNING = Pattern.compile("^" + REMARK, LINES);
    private static final Pattern HEADING = Pattern.compile("^" + REMARK + "(\\d{1,9}) bytes\n(?=#)", LINES);

    private InPlaceWrite() {}

    /** A change to the file that must be fsynced before the next one starts. */
    sealed interface Step {

        /** Writes bytes at a position that is not beyond the end of the file. */
        final class Write implements Step {
            private final int position;
            private final byte[] bytes;

            Write(int position, byte[] bytes) {
                this.position = position;
                this.bytes = bytes;
            }

            int position() {
                return position;
            }

            byte[] bytes() {
                return bytes;
            }
        }

        /** Truncates the file to this size. */
        record Truncate(int size) implements Step {}
    }

    /** Returns the steps that change the file's contents from {@code old} to {@code next}. */
    static List<Step> steps(byte[] old, byte[] next) {
        int copyAt = Math.max(old.length, next.length) + 1;
        ByteArrayOutputStream appended = new ByteArrayOutputStream();
        appended.writeBytes(blankLines(copyAt - old.length));
        appended.writeBytes(copyOf(next));
        ByteArrayOutputStream overwriting = new ByteArrayOutputStream();
        overwriting.writeBytes(next);
        overwriting.writeBytes(blankLines(copyAt - next.length));
        return List.of(
                new Step.Write(old.length, appended.toByteArray()),
                new Step.Write(0, overwriting.toByteArray()),
                new Step.Truncate(next.length));
    }

    private static byte[] blankLines(int count) {
        byte[] lines = new byte[count];
        Arrays.fill(lines, (byte) '\n');
        return lines;
    }

    private static byte[] copyOf(byte[] text) {
        ByteArrayOutputStream copy = new ByteArrayOutputStream(text.length * 2);
        copy.writeBytes((REMARK + text.length + " bytes\n#").getBytes(StandardCharsets.ISO_8859_1));
        for (byte b : text) {
            copy.write(b);
            if (b == '\n') {
                copy.write('#');
            }
        }
        copy.writeBytes(checksumLine(text));
        copy.write('\n');
        return copy.toByteArray();
    }

    /** Returns the checksum line that marks a copy as complete. */
    private static byte[] checksumLine(byte[] text) {
        CRC32 checksum = new CRC32();
        checksum.update(text);
        String digits = HexFormat.of().toHexDigits((int) checksum.getValue());
        return ("\n# CRC32 " + digits).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the effective contents: the last complete copy, or else the lines before the incomplete copy. */
    static byte[] contents(byte[] file) {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        Matcher beginning = BEGINNING.matcher(text);
        if (!beginning.find()) {
            int lastLineAt = text.lastIndexOf('\n') + 1;
            return REMARK.startsWith(text.substring(lastLineAt)) ? Arrays.copyOf(file, lastLineAt) : file;
        }
        byte[] complete = null;
        Matcher heading = HEADING.matcher(text);
        while (heading.find()) {
            byte[] copied = copyAt(heading.end() + 1, Integer.parseInt(heading.group(1)), file);
            complete = copied == null ? complete : copied;
        }
        return complete == null ? Arrays.copyOf(file, beginning.start()) : complete;
    }

    /** Decodes the copy of {@code length} bytes that starts at {@code from}. Returns null if the copy is incomplete. */
    private static byte @Nullable [] copyAt(int from, int length, byte[] file) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        int at = from;
        while (lines.size() < length && at < file.length) {
            lines.write(file[at]);
            at += file[at] == '\n' ? 2 : 1; // Skip the # that starts each line of the copy.
        }
        byte[] text = lines.toByteArray();
        byte[] seal = checksumLine(text);
        boolean sealed = text.length == length
                && at + seal.length <= file.length
                && Arrays.equals(seal, Arrays.copyOfRange(file, at, at + seal.length));
        return sealed ? text : null;
    }

    /**
     * Overwrites a file in place.
     *
     * @param old the file's current raw bytes, including any copy from an interrupted write
     * @throws IOException if the disk is full or fails; {@link #contents} then returns either the old contents or
     *     {@code next}
     */
    static void write(Path file, byte[] old, byte[] next) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            List<Step> steps = steps(old, next);
            try {
                apply(steps.getFirst(), channel);
            } catch (IOException noRoom) {
                channel.truncate(old.length);
                throw noRoom;
            }
            for (Step step : steps.subList(1, steps.size())) {
                apply(step, channel);
            }
        }
    }

    private static void apply(Step step, FileChannel channel) throws IOException {
        switch (step) {
            case Step.Write write -> {
                ByteBuffer bytes = ByteBuffer.wrap(write.bytes());
                while (bytes.hasRemaining()) {
                    channel.write(bytes, write.position() + bytes.position());
                }
            }
            case Step.Truncate truncate -> channel.truncate(truncate.size());
        }
        channel.force(true);
    }
}

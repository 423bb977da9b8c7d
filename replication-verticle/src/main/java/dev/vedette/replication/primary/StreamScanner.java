package dev.vedette.replication.primary;

import dev.vedette.wire.rdb.Requirement;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first command in a replication stream that a replica cannot apply. The stream may arrive in slices of any
 * size. Values are skipped, not copied.
 */
final class StreamScanner {

    /** The bytes kept from each end of a long argument. They cover every keyword, number and DUMP header and footer. */
    private static final int END_BYTES = 12;

    private final Predicate<Requirement> supported;
    private final List<String> args = new ArrayList<>();
    private final StringBuilder arg = new StringBuilder();

    private long position;
    private long cleared;
    private @Nullable Requirement obstacle;

    /** The first byte of the current header line, or -1 before it. */
    private int lineType = -1;

    private long lineNumber;
    private long argsLeft;
    private long argLength;
    /** The unread bytes of the current argument, including its CRLF. */
    private long argBytesLeft;

    private boolean inspecting;
    private boolean keepingWholeArgs;

    /** @param position the stream position of the first byte, which must start a command */
    StreamScanner(long position, Predicate<Requirement> supported) {
        this.position = position;
        this.cleared = position;
        this.supported = supported;
    }

    /** Returns the position after the last command that the replica can apply. */
    long cleared() {
        return cleared;
    }

    /** Returns the unmet requirement of the command at {@link #cleared}, or null. Scanning ends at that command. */
    @Nullable
    Requirement obstacle() {
        return obstacle;
    }

    /** Consumes the next bytes of the stream. */
    void scan(ByteBuf bytes) {
        while (bytes.isReadable() && obstacle == null) {
            if (argBytesLeft > 0) {
                argument(bytes);
            } else {
                position++;
                header(bytes.readUnsignedByte());
            }
        }
    }

    private void header(int next) {
        if (next == '\n') {
            endHeader();
            lineType = -1;
            lineNumber = 0;
        } else if (lineType < 0) {
            lineType = next;
        } else if (next == '-') {
            lineType = next; // a null array is not a command
        } else if (next >= '0' && next <= '9') {
            lineNumber = Math.min(Integer.MAX_VALUE, lineNumber * 10 + next - '0');
        }
    }

    private void endHeader() {
        if (argsLeft > 0) {
            argLength = lineNumber;
            argBytesLeft = argLength + 2;
            arg.setLength(0);
        } else if (lineType == '*' && lineNumber > 0) {
            argsLeft = lineNumber;
            args.clear();
            inspecting = true;
            keepingWholeArgs = false;
        } else {
            cleared = position; // a keepalive or an inline PING
        }
    }

    private void argument(ByteBuf bytes) {
        long at = argLength + 2 - argBytesLeft;
        long count = 1;
        if (!inspecting || at >= argLength) {
            count = Math.min(argBytesLeft, bytes.readableBytes());
            bytes.skipBytes((int) count);
        } else if (keepingWholeArgs || at < END_BYTES || at >= argLength - END_BYTES) {
            arg.append((char) bytes.readUnsignedByte());
        } else {
            count = Math.min(argLength - END_BYTES - at, bytes.readableBytes());
            bytes.skipBytes((int) count);
        }
        position += count;
        argBytesLeft -= count;
        if (argBytesLeft == 0) {
            endArgument();
        }
    }

    private void endArgument() {
        argsLeft--;
        if (args.isEmpty()) {
            String name = arg.toString().toUpperCase(Locale.ROOT);
            args.add(name);
            boolean plainSet = argsLeft == 2 && name.equals("SET");
            inspecting = !plainSet && CommandRequirements.mayHaveAny(name);
            keepingWholeArgs = name.equals("FUNCTION");
        } else if (inspecting) {
            args.add(arg.toString());
        }
        if (argsLeft == 0) {
            endCommand();
        }
    }

    private void endCommand() {
        if (inspecting) {
            for (Requirement requirement : CommandRequirements.of(args)) {
                if (!supported.test(requirement)) {
                    obstacle = requirement;
                    return;
                }
            }
        }
        cleared = position;
    }
}

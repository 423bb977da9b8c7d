package dev.vedette.store.command.feed;

import dev.vedette.commands.Args;
import dev.vedette.store.command.LongRequests;
import dev.vedette.store.command.PagedArgument;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a command that is too long to stay in the input array. Once the command is refused for lack of memory,
 * its arguments are freed and the remaining ones are discarded as they arrive.
 */
final class GatheredCommand {

    /** Approximate heap overhead per argument. */
    private static final int ARGUMENT_BYTES = 36;

    private static final int UNCHECKED_BYTES_MAX = 64 * 1024;

    private final RequestParser.Limits limits;
    private final Args args = new Args();
    private int missingArguments;

    /** The long argument that is arriving, unless the command has been refused. */
    private @Nullable PagedArgument current;

    /** The number of bytes that this argument lacks, or -1 between arguments. */
    private int missingBytes = -1;

    private long heapBytes;
    private long filledBytes;
    private long nextCheckBytes = LongRequests.RESERVED_BYTES;
    private @Nullable String refusal;
    private boolean released;

    GatheredCommand(RequestParser.Limits limits, int argumentCount) {
        this.limits = limits;
        this.missingArguments = argumentCount;
    }

    /** Adds a copy of a short argument. */
    void add(byte[] in, int from, int length) {
        missingArguments--;
        if (!released) {
            args.add(Arrays.copyOfRange(in, from, from + length));
            heapBytes += ARGUMENT_BYTES + length;
            checkMemory();
        }
    }

    /** Starts a long argument. Supply it with {@link #fill}, then call {@link #endLong}. */
    void beginLong(int length) {
        missingBytes = length;
        if (!released) {
            current = limits.newArgument(length);
            checkMemory();
        }
    }

    /** Consumes as many of the bytes as the long argument lacks, and returns their number. */
    int fill(MemorySegment bytes) {
        int count = (int) Math.min(bytes.byteSize(), missingBytes());
        missingBytes -= count;
        if (current != null && count > 0) {
            current.append(bytes.asSlice(0, count));
            filledBytes += count;
            checkMemory();
        }
        return count;
    }

    void endLong() {
        if (current != null) {
            args.add(current);
            current = null;
        }
        missingBytes = -1;
        missingArguments--;
    }

    private void checkMemory() {
        if (memoryBytes() >= nextCheckBytes) {
            nextCheckBytes = memoryBytes() + UNCHECKED_BYTES_MAX;
            refusal = limits.refusal(args, heapBytes + filledBytes + missingBytes(), missingBytes());
            if (refusal != null) {
                release();
            }
        }
    }

    /** Frees the arguments. Any further ones are discarded. */
    void release() {
        released = true;
        if (current != null) {
            current.release();
            current = null;
        }
        args.release();
        args.forget();
    }

    boolean isComplete() {
        return missingArguments == 0;
    }

    boolean isInLongArgument() {
        return missingBytes >= 0;
    }

    /** Returns the number of bytes that the current long argument lacks, or 0. */
    int missingBytes() {
        return Math.max(0, missingBytes);
    }

    /** Returns the number of bytes that the current long argument holds, or 0. */
    int receivedBytes() {
        return current == null ? 0 : current.length() - missingBytes;
    }

    /** Returns the memory that is used or reserved. */
    long memoryBytes() {
        return released ? 0 : heapBytes + pagedBytes();
    }

    /** Returns the part of {@link #memoryBytes} that is for long arguments. */
    long pagedBytes() { // The reservation grows in steps, each of which is checked before it is counted.
        long reserved = filledBytes - filledBytes % (LongRequests.RESERVED_BYTES / 2) + LongRequests.RESERVED_BYTES;
        return released ? 0 : Math.min(filledBytes + missingBytes(), reserved);
    }

    Args args() {
        return args;
    }

    @Nullable
    String refusal() {
        return refusal;
    }
}

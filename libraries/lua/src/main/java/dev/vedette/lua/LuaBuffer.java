package dev.vedette.lua;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Builds a Lua string on the Java heap. {@link LuaState#maxStringBytes} and {@link LuaMemory} limit its growth. */
public final class LuaBuffer {

    private static final int MARGIN_BYTES = 64;

    private final LuaMemory memory;
    private final int maxBytes;
    private byte[] bytes = new byte[64];
    private int length;

    public LuaBuffer(LuaState state) {
        memory = state.memory();
        maxBytes = state.maxStringBytes();
    }

    public int length() {
        return length;
    }

    public void clear() {
        length = 0;
    }

    /** Ensures capacity for {@code more} additional bytes. */
    public void reserve(long more) throws LuaError {
        if (bytes.length - length < more) {
            if (more > maxBytes - length) {
                throw LuaError.withoutLocation(
                        "not enough memory: the limit for a Lua string is " + (maxBytes >> 20) + " MB");
            }
            // The margin lets a few closing bytes follow a long string without doubling the array.
            long needed = length + more + MARGIN_BYTES;
            int capacity = (int) Math.min(maxBytes, Math.max(2L * bytes.length, needed));
            memory.reserve(capacity + needed); // the array, and the Lua string that is made from it
            bytes = Arrays.copyOf(bytes, capacity);
        }
    }

    /** Appends the low 8 bits of {@code value}. */
    public void add(int value) throws LuaError {
        reserve(1);
        bytes[length++] = (byte) value;
    }

    public void add(byte[] source) throws LuaError {
        add(source, 0, source.length);
    }

    public void add(byte[] source, int offset, int count) throws LuaError {
        reserve(count);
        System.arraycopy(source, offset, bytes, length, count);
        length += count;
    }

    public void add(MemorySegment source, int offset, int count) throws LuaError {
        reserve(count);
        MemorySegment.copy(source, ValueLayout.JAVA_BYTE, offset, bytes, length, count);
        length += count;
    }

    /** Appends one byte per character. */
    public void add(String latin1) throws LuaError {
        reserve(latin1.length());
        for (int i = 0; i < latin1.length(); i++) {
            bytes[length++] = (byte) latin1.charAt(i);
        }
    }

    /** Repeats the contents, which must not be empty, until the buffer holds {@code totalBytes}. */
    public void repeatTo(long totalBytes) throws LuaError {
        reserve(totalBytes - length);
        while (length < totalBytes) {
            add(bytes, 0, (int) Math.min(length, totalBytes - length));
        }
    }

    public String toUtf8String() {
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    /** Pushes the contents as a string. */
    public void push(long thread) {
        Lua.push(thread, bytes, 0, length);
    }
}

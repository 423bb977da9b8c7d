package dev.vedette.lua;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Builds a Lua string on the Java heap. Refuses to grow beyond {@link LuaState#maxStringBytes}. */
public final class LuaBuffer {

    private final int maxBytes;
    private byte[] bytes = new byte[64];
    private int length;

    public LuaBuffer(LuaState state) {
        maxBytes = state.maxStringBytes();
    }

    public int length() {
        return length;
    }

    /** Ensures capacity for {@code more} additional bytes. */
    public void reserve(long more) throws LuaError {
        if (bytes.length - length < more) {
            if (more > maxBytes - length) {
                throw LuaError.outOfMemory();
            }
            bytes = Arrays.copyOf(bytes, (int) Math.min(maxBytes, Math.max(2L * bytes.length, length + more)));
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

package dev.vedette.commands;

/** An argument that was received outside the input array. It is freed when its last owner releases it. Not thread-safe. */
public interface LongArgument {

    int length();

    /** Copies {@code count} bytes to the array. */
    void read(int at, byte[] to, int offset, int count);

    /** Returns an array that starts with the argument, and is valid until the last release. The first call copies the bytes. */
    byte[] array();

    /** Adds an owner. */
    void retain();

    void release();
}

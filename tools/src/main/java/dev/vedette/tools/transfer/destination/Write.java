package dev.vedette.tools.transfer.destination;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.resp.HashSlot;
import java.util.Arrays;
import java.util.Locale;

/** A command for the master that owns a slot. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Write(int slot, byte[][] command) {

    private static final int SHOWN_KEY_BYTES = 100;

    /** Creates a command whose first argument is its key. */
    public static Write of(String name, byte[]... arguments) {
        return new Write(HashSlot.of(arguments[0]), command(name, arguments));
    }

    public static byte[][] command(String name, byte[]... arguments) {
        byte[][] command = new byte[1 + arguments.length][];
        command[0] = ByteText.bytes(name);
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        return command;
    }

    /** Returns a SET, given the result of PEXPIRETIME. */
    public static Write set(byte[] key, byte[] value, long expireAtMillis) {
        return expireAtMillis < 0
                ? of("SET", key, value)
                : of("SET", key, value, ByteText.bytes("PXAT"), Decimals.bytes(Math.max(1, expireAtMillis)));
    }

    /** Returns a RESTORE that replaces the key, given the result of PEXPIRETIME. */
    public static Write restore(byte[] key, byte[] payload, long expireAtMillis) {
        // RESTORE takes 0 for no expiry, so a key that expires at time 0 gets time 1.
        byte[] expiry = Decimals.bytes(expireAtMillis < 0 ? 0 : Math.max(1, expireAtMillis));
        return of("RESTORE", key, expiry, payload, ByteText.bytes("REPLACE"), ByteText.bytes("ABSTTL"));
    }

    /** Returns the command's name and first argument, for messages. */
    public static String describe(byte[][] command) {
        String name = ByteText.of(command[0]).toUpperCase(Locale.ROOT);
        return command.length < 2
                ? name
                : name + " " + Quoting.quote(Arrays.copyOf(command[1], Math.min(command[1].length, SHOWN_KEY_BYTES)));
    }
}

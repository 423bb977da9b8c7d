package dev.vedette.store.type.string;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.commands.Args;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.command.Call;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A condition on a string's current value, for compare-and-set (SET) and compare-and-delete (DELEX, DELIFEQ). */
enum Comparison {
    /** The value equals the operand. */
    IFEQ,
    /** The value differs from the operand. */
    IFNE,
    /** The value's {@link #digest} equals the operand. */
    IFDEQ,
    /** The value's {@link #digest} differs from the operand. */
    IFDNE;

    private static final int DIGEST_LENGTH = 16;

    /** Returns the comparison that the argument names, or null. */
    static @Nullable Comparison of(Args args, int arg) {
        if (args.is(arg, "ifeq")) {
            return IFEQ;
        } else if (args.is(arg, "ifne")) {
            return IFNE;
        } else if (args.is(arg, "ifdeq")) {
            return IFDEQ;
        }
        return args.is(arg, "ifdne") ? IFDNE : null;
    }

    /** Returns the 64-bit XXH3 hash of a string entry as 16 lower-case hexadecimal digits. */
    static String digest(Object entry) {
        StringPieces piece = StringPieces.first(entry);
        if (piece.length() == Entries.stringLength(entry)) {
            return HexFormat.of().toHexDigits(Hashing.xxh3_64().hashBytesToLong(piece.array(), 0, piece.length()));
        }
        HashStream64 hash = Hashing.xxh3_64().hashStream();
        do {
            hash.putBytes(piece.array(), 0, piece.length());
        } while (piece.next());
        return HexFormat.of().toHexDigits(hash.getAsLong());
    }

    /**
     * Returns whether the condition holds for a string entry. A missing key (null) differs from every operand. Replies
     * with an error and returns false if a digest has the wrong length.
     */
    boolean holds(Call call, @Nullable Object entry, int operandArg) {
        boolean wantsEqual = this == IFEQ || this == IFDEQ;
        if (entry == null) {
            return !wantsEqual;
        }
        Args args = call.args();
        if (this == IFEQ || this == IFNE) {
            return wantsEqual == isEqual(entry, args, operandArg);
        }
        if (args.length(operandArg) != DIGEST_LENGTH) {
            call.fail("ERR must be exactly 16 hexadecimal characters");
            return false;
        }
        return wantsEqual == args.is(operandArg, digest(entry));
    }

    private static boolean isEqual(Object entry, Args args, int arg) {
        int length = args.length(arg);
        if (Entries.stringLength(entry) != length) {
            return false;
        }
        for (StringPieces piece = new StringPieces(entry); piece.next(); ) {
            int from = args.offset(arg) + piece.position();
            if (!Arrays.equals(piece.array(), 0, piece.length(), args.array(arg), from, from + piece.length())) {
                return false;
            }
        }
        return true;
    }
}

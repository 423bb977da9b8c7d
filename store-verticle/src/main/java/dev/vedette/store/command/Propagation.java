package dev.vedette.store.command;

import dev.vedette.commands.CommandFlag;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.syntax.ByteText;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Writes a call's effect to the change stream. By default, a command that reports a change is written verbatim. A
 * command whose effect depends on time or randomness must substitute a deterministic one. A number whose spelling servers
 * disagree on is {@linkplain #replaceArg replaced} where it is parsed.
 */
@ApiStatus.Internal
public final class Propagation {

    private enum Mode {
        VERBATIM,
        REPLACED,
        NOTHING
    }

    private static final byte[] DEL = ByteText.bytes("DEL");
    private static final byte[] UNLINK = ByteText.bytes("UNLINK");

    private final ChangeStream changes;
    private final Call call;
    private Mode mode = Mode.VERBATIM;
    private boolean forced;
    private int argsToCome;
    /** The replacements of single arguments, by index. Null if there are none. */
    private byte @Nullable [] @Nullable [] replacedArgs;

    private byte @Nullable [] encoded;
    private int encodedOffset;
    private int encodedLength;

    Propagation(ChangeStream changes, Call call) {
        this.changes = changes;
        this.call = call;
    }

    /** Prepares for the next command. Like {@link Call#begin}, it avoids storing an unchanged reference. */
    void reset() {
        if (mode != Mode.VERBATIM) {
            mode = Mode.VERBATIM;
        }
        if (replacedArgs != null) {
            replacedArgs = null;
        }
        forced = false;
    }

    /** Returns whether the change stream records this call. If not, a command that reported a change need not be rewritten. */
    public boolean propagates() {
        return changes.wantsEffects()
                && (!call.onReplica() || call.command().has(CommandFlag.WRITE))
                && (!call.inScript() || call.dispatcher().scripts().propagates());
    }

    /**
     * Sets the command's original RESP bytes, or null, so that propagation need not re-encode it. Must be called each
     * time the call is reused.
     */
    @SuppressWarnings("ReferenceEquality")
    void setEncoded(byte @Nullable [] array, int offset, int length) {
        if (encoded != array) {
            encoded = array;
        }
        encodedOffset = offset;
        encodedLength = length;
    }

    /**
     * Writes the given command to the change stream instead of the original one, even if no change was reported. May be
     * called several times.
     */
    public void command(byte[]... args) {
        commandIn(call.db().number(), args);
    }

    /**
     * Replaces one argument of the original command in the change stream, because a replica might parse it differently. Does not
     * cause propagation, and also applies to {@link #copyArg}.
     */
    public void replaceArg(int arg, String text) {
        if (propagates()) {
            if (replacedArgs == null) {
                replacedArgs = new byte[call.argc()][];
            }
            replacedArgs[arg] = ByteText.bytes(text);
        }
    }

    /** Like {@link #command}, in another database. */
    public void commandIn(int inDatabase, byte[]... args) {
        mode = Mode.REPLACED;
        if (propagates()) {
            changes.add(inDatabase, args);
        }
    }

    /**
     * Allocation-free form of {@link #command}. Starts a command of {@code count} arguments, which must then be
     * supplied through {@link #arg}, {@link #copyArg} and {@link #integer}.
     */
    public void begin(int count) {
        mode = Mode.REPLACED;
        argsToCome = count;
        if (propagates()) {
            changes.begin(count);
        }
    }

    /** Like {@link #begin(int)}, and supplies the first two arguments: the name, and a key of the original command. */
    public void begin(int count, byte[] name, int keyArg) {
        begin(count);
        arg(name);
        copyArg(keyArg);
    }

    /** Propagates the deletion of the key at argument 1, as UNLINK if {@code lazily} and otherwise as DEL. */
    public void deletion(boolean lazily) {
        begin(2, lazily ? UNLINK : DEL, 1);
    }

    /** Propagates the deletion of a key in addition to the original command or its replacement. */
    void additionalDeletion(int inDatabase, byte[] key) {
        if (propagates()) {
            changes.add(inDatabase, DEL, key);
        }
    }

    /** Appends an argument to the command started by {@link #begin}. */
    public void arg(byte[] arg) {
        if (propagates()) {
            changes.word(arg, 0, arg.length);
        }
        endArg();
    }

    /** Like {@link #arg}, for an argument of exactly {@code length} bytes that the writer adds piece by piece. */
    public void streamArg(int length, Consumer<ByteQueue> writer) {
        if (propagates()) {
            changes.word(length, writer);
        }
        endArg();
    }

    /** Like {@link #arg}, but copies an argument of the original command. */
    public void copyArg(int arg) {
        byte[] replacement = replacedArgs == null ? null : replacedArgs[arg];
        if (replacement != null) {
            arg(replacement);
            return;
        }
        if (propagates()) {
            changes.word(call.args(), arg);
        }
        endArg();
    }

    /** Like {@link #arg}, but formats an integer in decimal. */
    public void integer(long number) {
        if (propagates()) {
            changes.word(number);
        }
        endArg();
    }

    private void endArg() {
        if (--argsToCome == 0 && propagates()) {
            changes.end(call.db().number());
        }
    }

    /** Lets the {@linkplain #additionalDeletion additional deletions} replace the original command. */
    void keepOnlyAdditions() {
        mode = Mode.REPLACED;
    }

    /** Suppresses propagation of the original command. */
    public void suppress() {
        mode = Mode.NOTHING;
    }

    /** Propagates the command even if it reports no change (PUBLISH). */
    public void force() {
        forced = true;
    }

    /** Returns whether the call has something to propagate, even if no replica or AOF reads it. */
    boolean hasEffect(boolean changed) {
        return mode == Mode.REPLACED || (mode == Mode.VERBATIM && (changed || forced));
    }

    /** Propagates the first {@code count} arguments of the original command, with their replacements. */
    void copyArgs(int count) {
        begin(count);
        for (int i = 0; i < count; i++) {
            copyArg(i);
        }
    }

    /** Propagates the original command, unless it was replaced, suppressed or without effect. */
    void finish(boolean changed) {
        if (mode == Mode.VERBATIM && (changed || forced) && propagates()) {
            if (replacedArgs != null) {
                copyArgs(call.argc());
            } else if (encoded != null) {
                changes.addEncoded(call.db().number(), encoded, encodedOffset, encodedLength);
            } else {
                changes.add(call.db().number(), call.args());
            }
        }
    }
}

package dev.vedette.store.family.scripting;

import dev.vedette.commands.CommandFlag;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A flag declared in a script's shebang line or in {@code redis.register_function}. */
enum ScriptFlag {
    NO_WRITES,
    ALLOW_OOM,
    ALLOW_STALE,
    NO_CLUSTER,
    ALLOW_CROSS_SLOT_KEYS;

    /** Returns the flag's name in scripts, such as {@code no-writes}. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the flag with this name, or null. */
    static @Nullable ScriptFlag of(String word) {
        for (ScriptFlag flag : values()) {
            if (flag.word().equals(word)) {
                return flag;
            }
        }
        return null;
    }

    /** Returns a new, mutable, empty set. */
    static Set<ScriptFlag> none() {
        return EnumSet.noneOf(ScriptFlag.class);
    }

    /** Returns the command flags of EVAL or FCALL, adjusted for a script with these flags. */
    static long commandFlags(long declared, Set<ScriptFlag> flags) {
        long bits = declared
                & ~(CommandFlag.STALE.bit()
                        | CommandFlag.DENYOOM.bit()
                        | CommandFlag.WRITE.bit()
                        | CommandFlag.MAY_REPLICATE.bit());
        if (!flags.contains(NO_WRITES)) {
            bits |= CommandFlag.WRITE.bit();
            if (!flags.contains(ALLOW_OOM)) {
                bits |= CommandFlag.DENYOOM.bit();
            }
        }
        if (flags.contains(ALLOW_STALE)) {
            bits |= CommandFlag.STALE.bit();
        }
        return bits;
    }
}

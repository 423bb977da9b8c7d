package dev.vedette.store.family.scripting;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A compiled EVAL script or library function.
 *
 * @param name the hexadecimal SHA-1 of the script's source, or the function's name
 * @param flags the declared flags; null for a script without a shebang line
 * @param key the reference to the compiled function in the sandbox's Lua registry
 */
record Script(String name, @Nullable Set<ScriptFlag> flags, int key) {

    /** Returns whether the script declares the flag. */
    boolean has(ScriptFlag flag) {
        Set<ScriptFlag> own = flags;
        return own != null && own.contains(flag);
    }
}

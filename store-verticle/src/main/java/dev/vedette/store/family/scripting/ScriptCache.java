package dev.vedette.store.family.scripting;

import dev.vedette.lua.LuaUnavailableException;
import dev.vedette.lua.sandbox.Sandbox;
import dev.vedette.store.command.Call;
import dev.vedette.store.state.memory.TableLimits;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The scripts of EVAL and SCRIPT LOAD, by lower-case SHA-1. Scripts from EVAL are evicted, least recently run first. Those from SCRIPT
 * LOAD stay, and new ones are refused at the limit.
 *
 * <p>Only recently used scripts stay compiled, so that the cache cannot fill the Lua state. Any other is compiled again when it runs.
 * Thread: the store's event loop.
 */
final class ScriptCache {

    /** Estimated overhead per cached script, for its digest and table entries. */
    private static final long SCRIPT_BYTES = 192;

    /** The number of scripts from EVAL that stay cached, as in Redis 7.4. */
    private static final int EVICTABLE_SCRIPTS_MAX = 500;

    /** Compiled scripts may use this share of the Lua state's limit. */
    private static final int COMPILED_SHARE = 16;

    /** A cached script. Compared by identity. */
    static final class Entry {
        final String name;
        final byte[] source;
        /** The declared flags; null for a script without a shebang line. */
        final @Nullable Set<ScriptFlag> flags;

        private final int codeFrom;

        private Entry(String name, byte[] source, Shebang shebang) {
            this.name = name;
            this.source = source;
            this.flags = shebang.flags();
            this.codeFrom = shebang.length();
        }

        private long heapBytes() {
            return SCRIPT_BYTES + source.length;
        }
    }

    private record Compiled(Script script, long luaBytes) {}

    private final Scripting scripting;
    private final TableLimits limits;
    private final ServerStats stats;
    private final Map<String, Entry> entries = new HashMap<>();
    /** The entries that SCRIPT LOAD has not loaded, least recently run first. */
    private final LinkedHashSet<Entry> evictable = new LinkedHashSet<>();
    /** In access order. */
    private final LinkedHashMap<Entry, Compiled> compiled = new LinkedHashMap<>(16, 0.75f, true);

    private long loadedBytes;
    private long evictableBytes;
    private long compiledBytes;

    ScriptCache(Scripting scripting, TableLimits limits, ServerStats stats) {
        this.scripting = scripting;
        this.limits = limits;
        this.stats = stats;
    }

    int size() {
        return entries.size();
    }

    long heapBytes() {
        return loadedBytes + evictableBytes;
    }

    @Nullable
    Entry get(String name) {
        return entries.get(name);
    }

    /**
     * Returns the entry for the source in an argument, and adds it if it compiles. On error, fails the call and returns null.
     *
     * @param keep true to exempt the script from eviction
     */
    @Nullable
    Entry define(Call call, int arg, String name, boolean keep) {
        Entry entry = entries.get(name);
        if (entry != null && !(keep && evictable.contains(entry))) {
            return entry;
        }
        if (keep && !call.fromMaster()) {
            String refusal = limits.refusal(
                    "loaded scripts",
                    loadedBytes,
                    SCRIPT_BYTES + call.args().length(arg),
                    "Pass changing values as arguments, run SCRIPT FLUSH");
            if (refusal != null) {
                call.fail(refusal);
                return null;
            }
        }
        if (entry == null) {
            return add(call, name, call.bytes(arg), keep);
        }
        evictable.remove(entry);
        evictableBytes -= entry.heapBytes();
        loadedBytes += entry.heapBytes();
        return entry;
    }

    private @Nullable Entry add(Call call, String name, byte[] source, boolean keep) {
        Shebang shebang = Shebang.of(source);
        if (shebang.error() != null) {
            call.fail(shebang.error());
            return null;
        }
        Entry entry = new Entry(name, source, shebang);
        if (compile(call, entry) == null) {
            return null;
        }
        entries.put(name, entry);
        if (keep) {
            loadedBytes += entry.heapBytes();
        } else {
            evictable.add(entry);
            evictableBytes += entry.heapBytes();
            evictBeyondLimits();
        }
        return entry;
    }

    /** The newest script stays in any case, because it is about to run. */
    private void evictBeyondLimits() {
        long bytesMax = limits.bytesMax(evictableBytes) / 2;
        while (evictable.size() > EVICTABLE_SCRIPTS_MAX || evictable.size() > 1 && evictableBytes > bytesMax) {
            Entry oldest = evictable.removeFirst();
            entries.remove(oldest.name);
            evictableBytes -= oldest.heapBytes();
            release(compiled.remove(oldest));
            stats.increment(Counter.EVICTED_SCRIPTS);
        }
    }

    /** Returns the compiled script and marks it as recently run. On error, fails the call and returns null. */
    @Nullable
    Script toRun(Call call, Entry entry) {
        if (evictable.contains(entry)) {
            evictable.addLast(entry);
        }
        Compiled present = compiled.get(entry);
        return present == null ? compile(call, entry) : present.script;
    }

    private @Nullable Script compile(Call call, Entry entry) {
        Sandbox sandbox;
        try {
            sandbox = scripting.sandboxes().forScripts();
        } catch (LuaUnavailableException e) {
            call.fail("ERR " + Sandboxes.UNAVAILABLE);
            return null;
        }
        // The collector does not run during a compilation, so the difference is an upper bound.
        long before = sandbox.state().usedBytes();
        String error;
        scripting.beginLoad(call);
        try {
            error = sandbox.compile(entry.source, entry.codeFrom, "user_script");
        } finally {
            scripting.endLoad();
        }
        Script script = null;
        if (error == null) {
            long luaBytes = sandbox.state().usedBytes() - before;
            while (!compiled.isEmpty()
                    && compiledBytes + luaBytes > sandbox.state().maxBytes() / COMPILED_SHARE) {
                release(compiled.pollFirstEntry().getValue());
            }
            script = new Script(entry.name, entry.flags, sandbox.ref());
            compiled.put(entry, new Compiled(script, luaBytes));
            compiledBytes += luaBytes;
        } else {
            call.fail("ERR Error compiling script (new function): " + error);
        }
        sandbox.afterCompilation();
        return script;
    }

    private void release(@Nullable Compiled dropped) {
        if (dropped != null) {
            scripting.sandboxes().forScripts().release(dropped.script.key());
            compiledBytes -= dropped.luaBytes;
        }
    }
}

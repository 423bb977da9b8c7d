package dev.vedette.store.family.scripting;

import dev.vedette.lua.LuaState;
import dev.vedette.lua.LuaUnavailableException;
import dev.vedette.lua.sandbox.Sandbox;
import dev.vedette.store.family.scripting.Library.BadLibraryException;
import dev.vedette.store.state.disk.PersistenceState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The function libraries. Their sources are stored in {@link PersistenceState}, where dumps read and replace them. They
 * are compiled into the sandbox lazily, on the first lookup.
 */
final class Libraries {

    private static final long LOAD_MILLIS_MAX = 500;
    /**
     * Time limit for validating a dump's library. It is longer than for FUNCTION LOAD, because this host may be busier.
     */
    private static final long VALIDATION_MILLIS_MAX = 5000;

    /** Estimated heap overhead of a library, and of a function. */
    private static final long ENTRY_BYTES = 300;

    private final Scripting scripting;
    private final PersistenceState persistence;
    private final Sandboxes sandboxes;
    private Map<String, Library> byName = new LinkedHashMap<>();
    /** Keyed by lower-case name. */
    private Map<String, Library.Function> functions = new LinkedHashMap<>();

    private int version;
    /** Whether a library has been released since the last {@link #collectReleased}. */
    private boolean released;

    private @Nullable Library loading;

    Libraries(Scripting scripting, Sandboxes sandboxes, PersistenceState persistence) {
        this.scripting = scripting;
        this.sandboxes = sandboxes;
        this.persistence = persistence;
    }

    private Sandbox sandbox() {
        return sandboxes.forFunctions();
    }

    // ------------------------------------------------------------------ lookup

    /** Returns the libraries by name. */
    Map<String, Library> all() {
        syncWithDump();
        return byName;
    }

    int functionCount() {
        syncWithDump();
        return functions.size();
    }

    /** Returns the estimated heap size of the compiled libraries, without their sources. */
    long indexBytes() {
        return ENTRY_BYTES * (byName.size() + functions.size());
    }

    /** Returns the number of libraries without compiling them. */
    int count() {
        return persistence.functionLibraries.size();
    }

    /** Returns the function with this name, ignoring case, or null. */
    Library.@Nullable Function function(String anyCase) {
        syncWithDump();
        return functions.get(anyCase.toLowerCase(Locale.ROOT));
    }

    /** Recompiles the libraries if loading a dump has replaced their sources. */
    private void syncWithDump() {
        if (version == persistence.functionLibrariesVersion()) {
            return;
        }
        version = persistence.functionLibrariesVersion();
        releaseAll();
        for (byte[] source : persistence.functionLibraries) {
            try {
                put(byName, functions, load(source, 0), false);
            } catch (BadLibraryException bad) {
                scripting.log().log(
                        System.Logger.Level.WARNING,
                        "Cannot load a function library from the dump: " + bad.getMessage());
            }
        }
    }

    private void releaseAll() {
        byName.values().forEach(library -> release(sandbox(), library));
        byName = new LinkedHashMap<>();
        functions = new LinkedHashMap<>();
    }

    /** Frees the Lua memory of deleted and replaced libraries now. */
    void collectReleased() {
        if (released && scripting.functionMemoryBytes() > 0) {
            sandbox().state().memory().shrink();
        }
        released = false;
    }

    private void release(Sandbox sandbox, Library library) {
        released = true;
        library.functions
                .values()
                .forEach(function -> sandbox.release(function.script().key()));
    }

    /** Stores the current sources for future dumps. */
    private void publish() {
        List<byte[]> sources = new ArrayList<>();
        byName.values().forEach(library -> sources.add(library.source()));
        persistence.setFunctionLibraries(sources);
        version = persistence.functionLibrariesVersion();
    }

    // ------------------------------------------------------------------ loading

    boolean isLoading() {
        return loading != null;
    }

    /** Checks that a function name is valid and not yet used in the library that is being loaded. */
    void checkNew(String name) throws BadLibraryException {
        Library library = loading;
        Library.checkName(name);
        if (library != null && library.functions.containsKey(name)) {
            throw new BadLibraryException("Function already exists in the library");
        }
    }

    /** Adds a function to the library that is being loaded. */
    void add(String name, @Nullable String description, Set<ScriptFlag> flags, int key) {
        Library library = loading;
        if (library == null) {
            throw new IllegalStateException("no library is being loaded");
        }
        library.functions.put(name, new Library.Function(new Script(name, flags, key), description));
    }

    private Library load(byte[] source, long millisMax) throws BadLibraryException {
        Library library = Library.of(source);
        Sandbox sandbox;
        try {
            sandbox = sandbox();
        } catch (LuaUnavailableException e) {
            throw new BadLibraryException(Sandboxes.UNAVAILABLE);
        }
        String error = sandbox.compile(source, library.codeFrom(), "user_function");
        if (error != null) {
            sandbox.afterCompilation();
            throw new BadLibraryException("Error compiling function: " + error);
        }
        loading = library;
        try {
            LuaState.Outcome outcome = sandbox.load(millisMax == 0 ? null : limit(millisMax));
            if (outcome != LuaState.Outcome.DONE) {
                release(sandbox, library);
                String text = outcome == LuaState.Outcome.STOPPED
                        ? "ERR FUNCTION LOAD timeout"
                        : sandbox.failureWithoutLocation(outcome).text();
                throw new BadLibraryException("Error registering functions: " + text);
            }
        } finally {
            loading = null;
        }
        if (library.functions.isEmpty()) {
            throw new BadLibraryException("No functions registered");
        }
        return library;
    }

    private static LuaState.Watchdog limit(long millisMax) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
        return () -> System.nanoTime() - end <= 0;
    }

    /**
     * Adds a library to both indexes. Fails if one of its functions exists in another library, or if its name is taken
     * and {@code replace} is false.
     */
    private void put(
            Map<String, Library> libraries, Map<String, Library.Function> byFunction, Library library, boolean replace)
            throws BadLibraryException {
        Library old = libraries.get(library.name());
        if (old != null && !replace) {
            throw new BadLibraryException("Library '" + library.name() + "' already exists");
        }
        for (String name : library.functions.keySet()) {
            Library.Function present = byFunction.get(name.toLowerCase(Locale.ROOT));
            if (present != null && (old == null || !old.functions.containsValue(present))) {
                throw new BadLibraryException("Function " + name + " already exists");
            }
        }
        if (old != null) {
            old.functions.keySet().forEach(name -> byFunction.remove(name.toLowerCase(Locale.ROOT)));
            libraries.remove(old.name());
        }
        libraries.put(library.name(), library);
        library.functions.forEach((name, function) -> byFunction.put(name.toLowerCase(Locale.ROOT), function));
    }

    /** Implements FUNCTION LOAD and returns the library's name. */
    String load(byte[] source, boolean replace, boolean noTimeLimit) throws BadLibraryException {
        syncWithDump();
        Library announced = Library.of(source);
        Library old = byName.get(announced.name());
        if (old != null && !replace) {
            throw new BadLibraryException("Library '" + announced.name() + "' already exists");
        }
        Library library = load(source, noTimeLimit ? 0 : LOAD_MILLIS_MAX);
        try {
            put(byName, functions, library, replace);
        } catch (BadLibraryException bad) {
            release(sandbox(), library);
            throw bad;
        }
        if (old != null) {
            release(sandbox(), old);
            publish();
        } else {
            persistence.addFunctionLibrary(source);
            version = persistence.functionLibrariesVersion();
        }
        return library.name();
    }

    /** Implements FUNCTION DELETE. Returns whether the library existed. */
    boolean delete(String name) {
        syncWithDump();
        Library library = byName.remove(name);
        if (library == null) {
            return false;
        }
        library.functions.keySet().forEach(function -> functions.remove(function.toLowerCase(Locale.ROOT)));
        release(sandbox(), library);
        publish();
        return true;
    }

    /** Implements FUNCTION FLUSH, which also discards the sandbox. */
    void flush() {
        byName = new LinkedHashMap<>();
        functions = new LinkedHashMap<>();
        publish();
        sandboxes.dropFunctions();
    }

    /** Loads the libraries as if into an empty server, then discards them. Returns the first error, or null. */
    @Nullable
    String validate(List<byte[]> sources) {
        List<Library> loaded = new ArrayList<>();
        Map<String, Library> loadedIndex = new LinkedHashMap<>();
        Map<String, Library.Function> byFunction = new LinkedHashMap<>();
        try {
            for (byte[] source : sources) {
                Library library = load(source, VALIDATION_MILLIS_MAX);
                loaded.add(library);
                put(loadedIndex, byFunction, library, false);
            }
            return null;
        } catch (BadLibraryException bad) {
            return bad.getMessage();
        } finally {
            loaded.forEach(library -> release(sandbox(), library));
        }
    }

    /** How FUNCTION RESTORE treats existing libraries. */
    enum Policy {
        APPEND,
        REPLACE,
        FLUSH
    }

    /** Implements FUNCTION RESTORE atomically. */
    void restore(List<byte[]> sources, Policy policy) throws BadLibraryException {
        syncWithDump();
        List<Library> loaded = new ArrayList<>();
        Map<String, Library> restored = new LinkedHashMap<>();
        Map<String, Library.Function> loadedIndex = new LinkedHashMap<>();
        Map<String, Library> libraries = policy == Policy.FLUSH ? new LinkedHashMap<>() : new LinkedHashMap<>(byName);
        Map<String, Library.Function> byFunction =
                policy == Policy.FLUSH ? new LinkedHashMap<>() : new LinkedHashMap<>(functions);
        try {
            for (byte[] source : sources) {
                Library library = load(source, LOAD_MILLIS_MAX);
                loaded.add(library);
                put(restored, loadedIndex, library, false);
            }
            join(restored, libraries, byFunction, policy == Policy.REPLACE);
        } catch (BadLibraryException bad) {
            loaded.forEach(library -> release(sandbox(), library));
            throw bad;
        }
        Set<Library> removed = new LinkedHashSet<>(byName.values());
        libraries.values().forEach(removed::remove);
        removed.forEach(library -> release(sandbox(), library));
        byName = libraries;
        functions = byFunction;
        publish();
    }

    private void join(
            Map<String, Library> restored,
            Map<String, Library> libraries,
            Map<String, Library.Function> byFunction,
            boolean replace)
            throws BadLibraryException {
        // Remove all replaced libraries before adding any, so that a function can move between libraries.
        for (Library library : restored.values()) {
            Library old = libraries.get(library.name());
            if (old != null && !replace) {
                throw new BadLibraryException("Library " + library.name() + " already exists");
            }
            if (old != null) {
                libraries.remove(old.name());
                old.functions.keySet().forEach(name -> byFunction.remove(name.toLowerCase(Locale.ROOT)));
            }
        }
        for (Library library : restored.values()) {
            put(libraries, byFunction, library, false);
        }
    }
}

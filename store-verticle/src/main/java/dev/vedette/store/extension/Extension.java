package dev.vedette.store.extension;

import dev.vedette.commands.Args;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The counterpart of one Redis module, declared as a {@link java.util.ServiceLoader} provider. Implementations are
 * stateless, because the servers of a process share them.
 */
public interface Extension {

    /** Returns the name for MODULE LIST, HELLO and INFO. */
    String name();

    /** Returns the version for MODULE LIST, HELLO and INFO. */
    int version();

    /** Returns false if Redis builds this feature in, so that no module is listed for it. */
    default boolean isModule() {
        return true;
    }

    /** Returns the data types. Called once, when the first server starts. */
    List<ModuleType<?>> types();

    /** Returns the commands that belong to no data type. */
    default List<ModuleCommand> commands() {
        return List.of();
    }

    /** Creates this extension's state in one server. Called for the first {@link ModuleCall#state} or the first loaded definition. */
    default ExtensionState newState(ExtensionHost host) {
        throw new UnsupportedOperationException(name() + " keeps no state");
    }

    /**
     * Returns this extension's INFO fields by section, in the order of the reply. INFO prefixes the names of both with the
     * extension's name. Called on the store's event loop for every status report, so it must not wait or read keys.
     *
     * @param state null if the server has not needed one yet
     */
    default Map<String, Map<String, Object>> info(@Nullable ExtensionState state) {
        return Map.of();
    }

    /** Returns whether this is the one extension that uses {@link Shards#definitions}. Its state is created when there are any. */
    default boolean followsMap() {
        return false;
    }

    /** Returns the reason why this extension would refuse a definition, or null. Ignores others' commands. Thread-safe. */
    default @Nullable String definitionError(Args command, JsonDocument.PathSyntax paths) {
        return null;
    }

    /**
     * Returns whether this extension replaces the library of a {@code loadmodule} directive.
     *
     * @param library the file name without {@code lib} and without the suffix
     */
    boolean replaces(String library);
}

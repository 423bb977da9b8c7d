package dev.vedette.store.state.extension;

import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.store.extension.ModuleCommand.command;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ExtensionState;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An extension for one test server, which is also its own state. PROBE.WATCH defines a watched prefix. */
public final class ProbeExtension implements Extension, ExtensionState {

    final List<String> reported = new ArrayList<>();
    final List<DeferredReply> deferred = new ArrayList<>();
    Consumer<String> onChange = _ -> {};
    /** The handler of PROBE.READ and PROBE.WRITE. */
    Consumer<ModuleCall> handler = call -> deferred.add(call.defer());

    public boolean backedUp;
    boolean building;
    long bytes;
    int resets;
    int closes;
    private @Nullable ExtensionHost host;
    private List<byte[][]> definitions = List.of();

    public ProbeExtension(MemoryServer server) {
        server.store.dataset.extensions.install(this);
        server.store.commands.add(List.of(commands().stream().map(Command::of).toList()));
    }

    boolean isCreated() {
        return host != null;
    }

    ExtensionHost host() {
        return Objects.requireNonNull(host);
    }

    @Override
    public String name() {
        return "probe";
    }

    @Override
    public int version() {
        return 1;
    }

    @Override
    public List<ModuleType<?>> types() {
        return List.of();
    }

    @Override
    public boolean replaces(String library) {
        return false;
    }

    @Override
    public List<ModuleCommand> commands() {
        return List.of(
                command("probe.watch", "Watches a prefix.")
                        .arity(2)
                        .flags(WRITE)
                        .runs(this::watch),
                command("probe.read", "Runs the handler.")
                        .arity(-1)
                        .flags(READONLY)
                        .runs(call -> handler.accept(call)),
                command("probe.write", "Runs the handler.")
                        .arity(-1)
                        .flags(WRITE)
                        .runs(call -> handler.accept(call)));
    }

    private void watch(ModuleCall call) {
        call.state(name());
        List<byte[][]> all = new ArrayList<>(definitions);
        all.add(call.args().copy().toArrays());
        define(all);
        call.definitionsChanged();
        call.out().ok();
    }

    private void define(List<byte[][]> all) {
        if (all.stream().anyMatch(definition -> definition.length != 2)) {
            throw new IllegalArgumentException("a definition needs one prefix");
        }
        definitions = List.copyOf(all);
        host().watchKeys(!all.isEmpty());
    }

    @Override
    public ExtensionState newState(ExtensionHost newHost) {
        host = newHost;
        return this;
    }

    @Override
    public List<byte[][]> definitions() {
        return definitions;
    }

    @Override
    public void reset(List<byte[][]> all) {
        resets++;
        define(all);
    }

    @Override
    public void keyChanged(byte[] key) {
        reported.add(ByteText.of(key));
        onChange.accept(ByteText.of(key));
    }

    @Override
    public boolean isBackedUp() {
        return backedUp;
    }

    @Override
    public boolean watches(byte[] key) {
        return definitions.stream().anyMatch(definition -> ByteText.of(key).startsWith(ByteText.of(definition[1])));
    }

    @Override
    public boolean holdsWriters(byte[] key) {
        return backedUp && watches(key);
    }

    @Override
    public long heapBytes() {
        return bytes;
    }

    @Override
    public long offHeapBytes() {
        return 0;
    }

    @Override
    public int failedParts() {
        return 0;
    }

    @Override
    public boolean isBuilding() {
        return building;
    }

    @Override
    public long memoryBytes() {
        return bytes;
    }

    @Override
    public void close() {
        closes++;
    }
}

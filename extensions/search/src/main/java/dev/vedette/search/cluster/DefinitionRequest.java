package dev.vedette.search.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.DefinitionChange;
import dev.vedette.search.schema.DefinitionRules;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.search.schema.LocalDefinitions;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.Shards;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One client's change of a definition. It is decided on this node's map, committed with a compare-and-set of the entries that
 * the decision has read, and acknowledged when the available masters have applied it.
 */
final class DefinitionRequest {

    private static final long COMMIT_MILLIS = 15_000;

    private final ExtensionHost host;
    private final Shards shards;
    private final LocalDefinitions local;
    private final List<String> command;
    private final Args args;
    private final BooleanSupplier echo;
    private final Grants grants = new Grants();
    private final BiPredicate<byte[], Boolean> access;
    private final Map<String, String> read = new HashMap<>();
    private boolean expired;

    /** @param echo returns whether the command succeeds if its effect is in place */
    DefinitionRequest(
            ExtensionHost host,
            LocalDefinitions local,
            List<String> command,
            BooleanSupplier echo,
            BiPredicate<byte[], Boolean> access) {
        this.host = host;
        shards = Objects.requireNonNull(host.shards());
        this.local = local;
        this.command = command;
        args = Args.of(ByteText.bytes(command));
        this.echo = echo;
        this.access = (prefix, write) -> grants.check(access, prefix, write);
    }

    /** Completes on the event loop. A refusal is a {@link SearchException}, which may also be thrown. */
    CompletableFuture<?> start() {
        if (shards.definitions() == null) {
            return changeWithoutMap();
        }
        if (map().followed()) {
            return propose();
        }
        CompletableFuture<?> contributed = sync(List.of());
        // An index that is too large for the map can still be dropped.
        boolean drops = command.getFirst().startsWith("ft.drop");
        return contributed
                .handle((_, failure) -> drops && failure != null && !map().followed())
                .thenCompose(tooLarge -> tooLarge ? changeWithoutMap() : contributed.thenCompose(_ -> propose()));
    }

    private Shards.Committed map() {
        return Objects.requireNonNullElse(shards.definitions(), new Shards.Committed(0, Map.of(), false));
    }

    private String entry(String key) {
        return map().entries().getOrDefault(key, "");
    }

    private @Nullable IndexDefinition find(String name) {
        return MapEntries.find(MapEntries.key(name), key -> read.computeIfAbsent(key, this::entry), host);
    }

    /** A command whose effect is in place is forwarded too, so that repeating it updates the shards that have missed it. */
    private CompletableFuture<Boolean> changeWithoutMap() {
        var rules = new DefinitionRules(local::find, access, host::jsonPathError, false);
        try {
            rules.decide(command.getFirst(), args);
        } catch (SearchException refused) {
            if (!rules.isInPlace(command.getFirst(), args)) {
                throw refused;
            }
            if (!echo.getAsBoolean()) {
                // On another shard, the index may cover any keys.
                List.of(false, true).forEach(write -> grants.check(access, new byte[0], write));
                return forward(command).thenCompose(changed -> changed ? completedFuture(true) : failedFuture(refused));
            }
        }
        return forward(command);
    }

    private CompletableFuture<Boolean> propose() {
        if (!map().followed()) {
            throw new SearchException("TRYAGAIN This shard's indexes are not in the map yet; check CLUSTER VOTERS");
        }
        read.clear();
        var rules = new DefinitionRules(this::find, access, host::jsonPathError, false);
        if (echo.getAsBoolean() && rules.isInPlace(command.getFirst(), args)) {
            return sync(List.of());
        }
        DefinitionChange change = Objects.requireNonNull(rules.decide(command.getFirst(), args));
        String key = MapEntries.key(change.name());
        String text = MapEntries.text(change.command(find(change.name())));
        MapEntries.checkedSize(key, text);
        // The masters must expect the echo before they can see the effect.
        CompletableFuture<?> prepared = sync(command);
        if (change.deletesDocuments()) {
            // The index stays in the map until every shard has deleted its documents, so the command can be repeated.
            prepared =
                    prepared.thenCompose(_ -> forward(List.of("ft.dropindex", ByteText.encode(change.name()), "DD")));
        }
        return prepared.thenCompose(_ -> commit(key, text)).thenCompose(done -> done ? sync(List.of()) : propose());
    }

    /** Completes with false after a conflict, if there is time for another attempt. */
    private CompletableFuture<Boolean> commit(String key, String text) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        host.after(COMMIT_MILLIS, () -> {
            expired = true;
            done.completeExceptionally(
                    new SearchException("CLUSTERDOWN The change was not confirmed in time, but may still take effect"));
        });
        shards.define(Map.copyOf(read), Map.of(key, text), false, refusal -> {
            boolean inPlace = refusal == null || entry(key).equals(text);
            if (inPlace || (Shards.CONFLICT.equals(refusal) && !expired)) {
                done.complete(inPlace);
            } else {
                done.completeExceptionally(new SearchException("ERR " + refusal));
            }
        });
        return done;
    }

    /** Makes the available masters apply this node's version of the map. */
    private CompletableFuture<Boolean> sync(List<String> expectedEcho) {
        List<String> arguments = new ArrayList<>(List.of(Broadcast.SYNC, Long.toString(map().version())));
        arguments.addAll(expectedEcho);
        return new Broadcast(host, shards, arguments).send(_ -> true);
    }

    /** Runs a command on this master and, if it succeeds, on the others. */
    private CompletableFuture<Boolean> forward(List<String> change) {
        List<String> arguments = new ArrayList<>(change);
        arguments.addFirst(ByteText.of(grants.encode()));
        Broadcast broadcast = new Broadcast(host, shards, arguments);
        return broadcast.send(Shards.Shard::local).thenCompose(_ -> broadcast.send(shard -> !shard.local()));
    }
}

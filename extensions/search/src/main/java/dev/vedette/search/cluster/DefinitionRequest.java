package dev.vedette.search.cluster;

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
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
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
    private final boolean echo;
    private final Grants grants = new Grants();
    private final BiPredicate<byte[], Boolean> access;
    private final Consumer<@Nullable String> done;
    private final Map<String, String> read = new HashMap<>();
    private boolean expired;

    /**
     * @param echo whether the command succeeds if its effect is in place
     * @param done receives the error reply or null; only the first call counts
     */
    DefinitionRequest(
            ExtensionHost host,
            LocalDefinitions local,
            List<String> command,
            boolean echo,
            BiPredicate<byte[], Boolean> access,
            Consumer<@Nullable String> done) {
        this.host = host;
        shards = Objects.requireNonNull(host.shards());
        this.local = local;
        this.command = command;
        this.echo = echo;
        this.access = (prefix, write) -> grants.check(access, prefix, write);
        this.done = done;
    }

    void start() {
        Shards.Committed map = shards.definitions();
        if (map == null) {
            step(this::changeWithoutMap).accept(null);
        } else if (map.followed()) {
            step(this::propose).accept(null);
        } else {
            // An index that is too large for the map can still be dropped.
            boolean drops = command.getFirst().startsWith("ft.drop");
            sync(List.of(), failure -> {
                if (drops && !map().followed() && failure != null) {
                    step(this::changeWithoutMap).accept(null);
                } else {
                    step(this::propose).accept(failure);
                }
            });
        }
    }

    /** Returns a callback that ends the request after a failure, and otherwise takes the next step. */
    private Consumer<@Nullable String> step(Runnable next) {
        return failure -> {
            if (failure != null) {
                done.accept(failure);
                return;
            }
            try {
                next.run();
            } catch (SearchException refused) {
                done.accept(refused.reply());
            }
        };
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

    private void decide(Function<String, @Nullable IndexDefinition> indexes, Consumer<DefinitionChange> next) {
        var rules = new DefinitionRules(indexes, access, host::jsonPathError, false);
        Args args = Args.of(ByteText.bytes(command));
        if (echo && rules.isInPlace(command.getFirst(), args)) {
            done.accept(null);
        } else {
            next.accept(Objects.requireNonNull(rules.decide(command.getFirst(), args)));
        }
    }

    private void changeWithoutMap() {
        decide(local::find, _ -> forward(command, done));
    }

    private void propose() {
        if (!map().followed()) {
            throw new SearchException("TRYAGAIN This shard's indexes are not in the map yet; check CLUSTER VOTERS");
        }
        read.clear();
        decide(this::find, this::execute);
    }

    private void execute(DefinitionChange change) {
        String key = MapEntries.key(change.name());
        String text = MapEntries.text(change.command(find(change.name())));
        MapEntries.checkedSize(key, text);
        if (change.deletesDocuments()) {
            // The index stays in the map until every shard has deleted its documents, so the command can be repeated.
            List<String> drop = List.of("ft.dropindex", ByteText.encode(change.name()), "DD");
            sync(List.of(), step(() -> forward(drop, step(() -> commit(key, text)))));
        } else {
            commit(key, text);
        }
    }

    private void commit(String key, String text) {
        host.after(COMMIT_MILLIS, () -> {
            expired = true;
            done.accept("CLUSTERDOWN The change was not confirmed in time, but may still take effect");
        });
        shards.define(Map.copyOf(read), Map.of(key, text), false, refusal -> {
            if (refusal == null || entry(key).equals(text)) {
                sync(command, done);
            } else if (!expired) {
                step(this::propose).accept(refusal.equals(Shards.CONFLICT) ? null : "ERR " + refusal);
            }
        });
    }

    private void sync(List<String> cause, Consumer<@Nullable String> next) {
        new Broadcast(host, Broadcast.sync(map().version(), cause), _ -> true).send(next);
    }

    /** Runs a command on this master and, if it succeeds, on the others. */
    private void forward(List<String> change, Consumer<@Nullable String> next) {
        List<String> arguments = new ArrayList<>(change);
        arguments.addFirst(ByteText.of(grants.encode()));
        new Broadcast(host, arguments, Shards.Shard::local)
                .send(step(() -> new Broadcast(host, arguments, shard -> !shard.local()).send(next)));
    }
}

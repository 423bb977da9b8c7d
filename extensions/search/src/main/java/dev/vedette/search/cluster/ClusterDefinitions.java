package dev.vedette.search.cluster;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.DefinitionChange;
import dev.vedette.search.schema.DefinitionRules;
import dev.vedette.search.schema.LocalDefinitions;
import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.store.extension.Shards;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Handles the commands that change definitions in cluster mode: those of clients, and {@code _FT.DEFINE} from masters. */
public final class ClusterDefinitions {

    private static final Set<String> NEED_THREE_ARGUMENTS =
            Set.of("ft.create", "ft.alter", "ft.aliasadd", "ft.aliasupdate");
    private static final long ECHO_MILLIS = 10_000;

    private final ExtensionHost host;
    private final LocalDefinitions local;
    private final @Nullable MapFollower follower;

    /**
     * The commands that other masters have received recently, each with a token for its timer. Jedis sends a command to
     * every master and expects OK from each, so the first repetition of each of these succeeds.
     */
    private final Map<List<String>, Object> expectedEchoes = new HashMap<>();

    public ClusterDefinitions(ExtensionHost host, LocalDefinitions local) {
        this.host = host;
        this.local = local;
        Shards shards = host.shards();
        follower = shards == null ? null : new MapFollower(host, shards, local);
    }

    /** Returns false if this server alone decides about its definitions. */
    public boolean areShared() {
        Shards shards = host.shards();
        return shards != null && (shards.definitions() != null || shards.all().size() > 1);
    }

    /** Reports a change that did not come from the map. */
    public void changedLocally() {
        if (follower != null) {
            follower.changedLocally();
        }
    }

    /** Handles a client's command while the definitions {@link #areShared}. */
    public void run(ModuleCall call) {
        String name = call.commandName();
        if (!call.mayBlock()) {
            throw new SearchException(
                    "ERR '" + name + "' changes all shards, so it cannot run inside MULTI or a script");
        }
        List<String> command = new ArrayList<>(call.args().latinFrom(0));
        command.set(0, name);
        BooleanSupplier echo = () -> expectedEchoes.containsKey(command);
        var outcome = new DefinitionRequest(host, local, command, echo, call.prefixAccess()).start();
        DeferredReply client = call.defer();
        var _ = outcome.whenComplete((_, failure) -> {
            expectedEchoes.remove(command);
            client.complete(failure == null ? ReplyWriter::ok : out -> out.error(errorReply(failure)));
        });
    }

    private static String errorReply(Throwable failure) {
        return ByteText.encode(
                failure.getCause() instanceof SearchException refused ? refused.reply() : "ERR " + failure);
    }

    /**
     * Handles {@code _FT.DEFINE SYNC version [command...]}, which replies 1 once this master has applied that version of the map,
     * and {@code _FT.DEFINE grants command...}, which runs the command here and replies 1, or 0 if its effect is in place.
     *
     * @param apply applies a change and replies
     */
    public void serve(ModuleCall call, BiConsumer<ModuleCall, DefinitionChange> apply) {
        Args args = call.args().from(2);
        if (follower != null && call.args().is(1, Broadcast.SYNC) && args.count() > 0 && args.isInteger(0)) {
            expectEcho(args.latinFrom(1));
            call.out().integer(follower.sync(call, args.integer(0)) ? 1 : 0);
            return;
        }
        String name = args.count() < 2 ? "" : ByteText.lower(args.latin(0));
        if (args.count() < (NEED_THREE_ARGUMENTS.contains(name) ? 3 : 2)) {
            throw Decoder.invalid();
        }
        Grants grants = Grants.decode(call.args().bytes(1));
        var rules = new DefinitionRules(
                local::find,
                (prefix, write) -> grants.covers(prefix, write) && call.mayAccessPrefix(prefix, write),
                host::jsonPathError,
                false);
        if (rules.isInPlace(name, args)) {
            call.out().integer(0);
        } else {
            DefinitionChange change = Objects.requireNonNull(rules.decide(name, args));
            expectEcho(args.latinFrom(0));
            apply.accept(call, change);
        }
    }

    private void expectEcho(List<String> command) {
        Object token = new Object();
        expectedEchoes.put(command, token);
        host.after(ECHO_MILLIS, () -> expectedEchoes.remove(command, token));
    }
}

package dev.vedette.search.cluster;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.extension.Shards.Shard;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies FT.CREATE and the other changes of definitions on every master. The master that receives the command applies it
 * first, which validates it and checks the client's permissions, and then sends it to the others as {@code _FT.DEFINE}.
 *
 * <p>The change is not atomic. Instead, a command whose effect is already in place is still forwarded, so repeating it
 * updates the shards that have missed it. It replies OK if it has changed any shard.
 */
public final class ClusterDefinitions {

    private static final String COMMAND = "_FT.DEFINE";

    private static final Set<String> NEED_THREE_ARGUMENTS =
            Set.of("ft.create", "ft.alter", "ft.aliasadd", "ft.aliasupdate");
    private static final byte[] ALL_KEYS = {};

    /** Allows for FT.DROPINDEX DD of a large index. */
    private static final long TIMEOUT_MILLIS = 30_000;

    private static final long ECHO_MILLIS = 10_000;

    private final ExtensionHost host;
    private final Repetitions repetitions;

    /**
     * The commands that other masters have forwarded recently, each with a token for its timer. Jedis sends a command to
     * every master and expects OK from each, so the first repetition of each of these succeeds.
     */
    private final Map<List<String>, Object> expectedEchoes = new HashMap<>();

    public ClusterDefinitions(ExtensionHost host) {
        this.host = host;
        repetitions = new Repetitions(host);
    }

    /**
     * Handles a client's command in cluster mode.
     *
     * @param local applies a command in this server. It replies OK or an error, or throws {@link SearchException}.
     */
    public void run(ModuleCall call, Consumer<ModuleCall> local) {
        Shards shards = Objects.requireNonNull(host.shards());
        List<Shard> others =
                shards.all().stream().filter(shard -> !shard.local()).toList();
        if (others.isEmpty()) {
            local.accept(call);
            return;
        }
        String name = call.commandName();
        if (!call.mayBlock()) {
            throw new SearchException(
                    "ERR '" + name + "' changes all shards, so it cannot run inside MULTI or a script");
        }
        Args args = call.args();
        Grants grants = new Grants();
        grants.check(call, ALL_KEYS, false);
        grants.check(call, ALL_KEYS, true);
        String error = CapturedCall.run(call, name, args, (prefix, write) -> grants.check(call, prefix, write), local);
        if (error != null) {
            if (!repetitions.isRepetition(call, name, args, error)) {
                throw new SearchException(error);
            }
            // The handler has stopped before it checked the permissions that the other shards need.
            repetitions.prefixes(call).forEach(prefix -> grants.check(call, prefix, false));
            if (expectedEchoes.remove(echoOf(name, args)) != null) {
                error = null;
            }
        }
        List<byte[]> command = new ArrayList<>(List.of(ByteText.bytes(COMMAND), grants.encode(), ByteText.bytes(name)));
        command.addAll(List.of(args.from(1).toArrays()));
        Broadcast broadcast = new Broadcast(call.defer(), others.size(), error);
        others.forEach(shard -> shards.send(shard, command, TIMEOUT_MILLIS, reply -> broadcast.received(shard, reply)));
    }

    /** Handles {@code _FT.DEFINE grants command...}. Replies 1 if it has applied the command, and 0 if the effect was in place. */
    public void serve(ModuleCall call, Consumer<ModuleCall> local) {
        Args args = call.args().from(2);
        String name = args.count() < 2 ? "" : ByteText.lower(args.latin(0));
        if (args.count() < (NEED_THREE_ARGUMENTS.contains(name) ? 3 : 2)) {
            throw Decoder.invalid();
        }
        Grants grants = Grants.decode(call.args().bytes(1));
        String error = CapturedCall.run(
                call,
                name,
                args,
                (prefix, write) -> grants.covers(prefix, write) && call.mayAccessPrefix(prefix, write),
                local);
        if (error == null) {
            List<String> echo = echoOf(name, args);
            Object token = new Object();
            expectedEchoes.put(echo, token);
            host.after(ECHO_MILLIS, () -> expectedEchoes.remove(echo, token));
        } else if (!repetitions.isRepetition(call, name, args, error)) {
            throw new SearchException(error);
        }
        call.out().integer(error == null ? 1 : 0);
    }

    private static List<String> echoOf(String name, Args args) {
        List<String> command = new ArrayList<>(args.latinFrom(0));
        command.set(0, name);
        return command;
    }

    /** Collects the other masters' replies to one command. */
    private static final class Broadcast {
        private final DeferredReply client;
        private final List<String> failures = new ArrayList<>();
        private int awaited;

        /** This shard's error, until any shard has applied the command. */
        private @Nullable String unchanged;

        Broadcast(DeferredReply client, int awaited, @Nullable String unchanged) {
            this.client = client;
            this.awaited = awaited;
            this.unchanged = unchanged;
        }

        void received(Shard shard, Reply reply) {
            if (reply instanceof Reply.Error(String error)) {
                // A new shard receives the index with its first slots.
                if (!(shard.slots().isEmpty() && Repetitions.isUnknownIndex(error))) {
                    failures.add(ShardErrors.name(shard) + ": " + ShardErrors.cause(error) + "; " + remedy(error));
                }
            } else if (reply.equals(new Reply.Int(1))) {
                unchanged = null;
            }
            if (--awaited == 0) {
                client.complete(this::reply);
            }
        }

        private static String remedy(String error) {
            if (error.startsWith("Index already exists")) {
                return "its definition differs, so drop the index and create it again";
            }
            if (error.startsWith("Alias already exists")) {
                return "it names another index there, so use FT.ALIASUPDATE";
            }
            if (ShardErrors.isRefusal(error)) {
                return "then repeat this command on that shard";
            }
            return Repetitions.isUnknownIndex(error)
                    ? "repeat FT.CREATE, and then this command"
                    : "repeat this command when the shard is available";
        }

        private void reply(ReplyWriter out) {
            if (!failures.isEmpty()) {
                String more = failures.size() > 1 ? " (" + failures.size() + " shards have failed)" : "";
                out.error(ByteText.encode("ERR The change has not reached " + failures.getFirst() + more));
            } else if (unchanged != null) {
                out.error(ByteText.encode(unchanged));
            } else {
                out.ok();
            }
        }
    }
}

package dev.vedette.node;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.commands.ReplyValues;
import dev.vedette.forward.Forwarder;
import dev.vedette.net.VertxInternals;
import dev.vedette.sentinel.serve.HostProcess;
import dev.vedette.store.StoreVerticle;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements SENTINEL NODE, which carries {@code vedette group} and the nodes' exchange of settings. An error that starts with REFUSED has
 * changed nothing. REDIRECT names a host that can run the command.
 */
final class NodeCommands implements HostProcess {

    /** The parts that exist once the node serves. */
    record Running(GroupChanges changes, HostRemoval removal, GroupUpkeep upkeep) {}

    private final NodeOptions options;
    private final NodeAccess access;
    private final SettingsKeeper keeper;
    private final GroupHosts hosts;
    private final PeerExchange exchange;
    private final Forwarder forwarder;
    private volatile @Nullable Running running;

    NodeCommands(
            NodeOptions options,
            NodeAccess access,
            SettingsKeeper keeper,
            GroupHosts hosts,
            PeerExchange exchange,
            Forwarder forwarder) {
        this.options = options;
        this.access = access;
        this.keeper = keeper;
        this.hosts = hosts;
        this.exchange = exchange;
        this.forwarder = forwarder;
    }

    void serve(Running parts) {
        running = parts;
    }

    @Override
    public String info() {
        return exchange.info() + forwarder.info();
    }

    @Override
    public ManagedUsers users() {
        return keeper.sentinelUsers();
    }

    @Override
    public @Nullable Encryption encryption() {
        return access.encryption();
    }

    @Override
    public Future<Reply> run(List<String> arguments) {
        Promise<Reply> reply = VertxInternals.promise(Objects.requireNonNull(Vertx.currentContext()));
        Future.succeededFuture(ByteText.lower(arguments.getFirst()))
                .compose(action -> run(action, arguments.subList(1, arguments.size())))
                .recover(failure -> failure instanceof Refusal
                        ? Future.succeededFuture(ReplyValues.errorWithCode("REFUSED " + failure.getMessage()))
                        : Future.failedFuture(failure))
                .onComplete(reply);
        return reply.future();
    }

    private Future<Reply> run(String action, List<String> arguments) {
        if (action.equals("export") && arguments.isEmpty()) {
            return Future.succeededFuture(ReplyValues.text(keeper.settings().toJson()));
        } else if (action.equals("show") && arguments.isEmpty()) {
            return Future.succeededFuture(ReplyValues.texts(describe()));
        }
        Running parts = running;
        if (action.equals("merge") && arguments.size() == 1) {
            return keeper.merge(GroupSettings.parse(arguments.getFirst()))
                    .andThen(_ -> Optional.ofNullable(parts)
                            .ifPresent(serving -> serving.upkeep().refresh()))
                    .map(ReplyValues.OK);
        } else if (parts == null) {
            throw new Refusal("This node is starting. Try again, or use another node.");
        } else if (action.equals("remove") && arguments.size() == 1) {
            String host = Peers.normalize(arguments.getFirst());
            return host.equals(options.peers().self())
                    ? redirect(_ -> true)
                    : parts.removal().remove(host).map(ReplyValues::text);
        }
        StoreVerticle server = keeper.server();
        return server == null
                ? redirect(peer -> !peer.witness())
                : parts.changes()
                        .commit(plan(new SettingsPlans(server, access), action, arguments), "")
                        .map(note -> ReplyValues.text("The group has applied the change." + note));
    }

    private static GroupChanges.Plan plan(SettingsPlans plans, String action, List<String> arguments) {
        if (action.equals("setuser") && !arguments.isEmpty()) {
            return plans.setUser(arguments.getFirst(), arguments.subList(1, arguments.size()));
        }
        return switch (action + "/" + arguments.size()) {
            case "deluser/1" -> plans.deleteUser(arguments.getFirst());
            case "add-password/2" -> plans.addPassword(arguments.getFirst(), arguments.getLast());
            case "retire-passwords/1" -> plans.retirePasswords(arguments.getFirst());
            case "set/2" -> plans.setDirective(arguments.getFirst(), arguments.getLast());
            case "unset/1" -> plans.unsetDirective(arguments.getFirst());
            default -> throw new Refusal("Unknown action or wrong number of arguments. See 'vedette group --help'.");
        };
    }

    private Future<Reply> redirect(Predicate<PeerReport> able) {
        return exchange.pollAll()
                .map(polls -> polls.values().stream()
                        .flatMap(poll -> Stream.ofNullable(poll.result()))
                        .filter(peer -> peer.shared() != null
                                && peer.group() != null
                                && !peer.host().equals(options.peers().self()))
                        .filter(able)
                        .map(peer -> ReplyValues.errorWithCode("REDIRECT " + peer.host()))
                        .findFirst()
                        .orElseThrow(() -> new Refusal("Another node must run this command, and none is available.")));
    }

    private List<String> describe() {
        List<String> lines = new ArrayList<>();
        hosts.all().forEach(host -> lines.add("host " + host));
        keeper.settings().users().forEach((name, rules) -> {
            if (!rules.isEmpty()) {
                lines.add("user " + name + " " + rules);
            }
        });
        keeper.settings().directives().forEach((name, value) -> lines.add(name + " " + Quoting.word(value)));
        return lines;
    }
}

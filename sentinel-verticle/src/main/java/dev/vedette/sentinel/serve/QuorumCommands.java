package dev.vedette.sentinel.serve;

import dev.vedette.commands.ReplyValues;
import dev.vedette.controller.group.QuorumStatus;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.local.ToVoter.RecoverShard;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;

/** Implements SENTINEL QUORUM for operators, and SENTINEL VOTER for other sentinels. */
final class QuorumCommands {

    private static final String SYNTAX = "syntax error. Try SENTINEL HELP.";

    private final SentinelAccess access;

    QuorumCommands(SentinelAccess access) {
        this.access = access;
    }

    void voter(SentinelCall call) {
        access.quorum()
                .receive(call.word(2), Buffer.buffer(ByteText.bytes(call.word(3))))
                .onComplete(reply -> call.answer(new Reply.Bulk(reply.getBytes())), failure -> fail(call, failure));
    }

    void quorum(SentinelCall call) {
        Master master = access.state().masters().get(call.word(3));
        if (master == null) {
            call.answer(ReplyValues.error("No such master with that name"));
            return;
        }
        String action = ByteText.lower(call.word(2));
        if (action.equals("status") && call.size() == 4) {
            call.answer(status(access.quorum().status(master)));
            return;
        }
        if (action.equals("recover-shard")) {
            recoverShard(call, master);
            return;
        }
        boolean force = call.size() > 4 && call.words().getLast().equalsIgnoreCase("force");
        List<String> rest = call.words().subList(4, call.size() - (force ? 1 : 0));
        Future<String> outcome = switch (action) {
            case "forget" ->
                force
                        ? Future.failedFuture(SYNTAX)
                        : address(rest).compose(node -> access.quorum().forget(master, node));
            case "raise-feature-level" ->
                call.size() == 4 ? access.quorum().raiseFeatureLevel(master) : Future.failedFuture(SYNTAX);
            case "recover-voters" ->
                rest.isEmpty() ? access.quorum().recoverVoters(master, force) : Future.failedFuture(SYNTAX);
            default -> Future.failedFuture(SYNTAX);
        };
        outcome.onComplete(text -> call.answer(new Reply.Simple(text)), failure -> fail(call, failure));
    }

    private void recoverShard(SentinelCall call, Master master) {
        List<String> arguments = call.words().subList(4, call.size());
        RecoverShard request = RecoverShard.parse(arguments);
        if (request == null) {
            call.answer(ReplyValues.error(SYNTAX));
            return;
        }
        Future<String> outcome = request.host() == null
                ? access.quorum().recoverShard(master, null, request.force(), request.dryRun())
                : address(arguments.subList(0, 2))
                        .compose(node -> access.quorum().recoverShard(master, node, request.force(), request.dryRun()));
        outcome.onComplete(
                text -> call.answer(request.dryRun() ? new Reply.Bulk(ByteText.bytes(text)) : new Reply.Simple(text)),
                failure -> fail(call, failure));
    }

    /** Parses a host and a port. A name that no longer resolves is kept, so that its node can still be forgotten. */
    private Future<Address> address(List<String> words) {
        if (words.size() != 2) {
            return Future.failedFuture(SYNTAX);
        }
        Optional<Long> port = SentinelArguments.integer(words.get(1)).filter(number -> number > 0 && number <= 65535);
        if (port.isEmpty()) {
            return Future.failedFuture("Invalid port");
        }
        int number = port.get().intValue();
        return access.locate(words.getFirst(), number).map(found -> found.orElse(Address.of(words.getFirst(), number)));
    }

    private static void fail(SentinelCall call, Throwable failure) {
        call.answer(ReplyValues.error(String.valueOf(failure.getMessage()).replaceAll("[\r\n]", " ")));
    }

    private static Reply status(QuorumStatus status) {
        ReplyValues.Fields fields = group(new ReplyValues.Fields(), "", status)
                .put("voter-addresses", String.join(" ", status.voters()))
                .put("unreachable-voters", String.join(" ", status.unreachableVoters()))
                .put("peers-on-bus", status.peersOnBus())
                .put("cluster-id", status.clusterId())
                .put("map-version", status.mapVersion())
                .put("epoch", status.epoch())
                .put("write-quorum", status.writeQuorum())
                .put("master", status.master())
                .put("in-sync", String.join(" ", status.inSync()))
                .put("min-in-sync", status.minInSync())
                .put("advice", status.advice())
                .put("feature-level", status.featureLevel())
                .put("unreachable-servers", String.join(" ", status.unreachableServers()));
        return (status.zoneWarning().isEmpty() ? fields : fields.put("zone-warning", status.zoneWarning())).build();
    }

    /** Adds the state of the Raft group, which SENTINEL MASTER shows too. */
    static ReplyValues.Fields group(ReplyValues.Fields fields, String prefix, QuorumStatus status) {
        return fields.put(prefix + "state", status.state())
                .put(prefix + "role", status.role())
                .put(prefix + "leader", status.leader())
                .put(prefix + "voters", status.voters().size())
                .put(prefix + "voters-reachable", status.reachableVoters())
                .put(prefix + "majority", status.majority() ? "yes" : "no");
    }

    /** Returns the value of a master's line in INFO sentinel. */
    static String infoLine(Master master, QuorumStatus status) {
        return "name=" + master.name() + ",state=" + status.state() + ",role=" + status.role() + ",leader="
                + status.leader() + ",voters=" + status.voters().size() + ",voters_reachable="
                + status.reachableVoters() + ",majority=" + (status.majority() ? 1 : 0) + ",epoch=" + status.epoch()
                + ",map_version=" + status.mapVersion();
    }
}

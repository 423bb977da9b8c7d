package dev.vedette.node.standby;

import dev.vedette.controller.node.Refusal;
import dev.vedette.controller.node.SiteRules;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import dev.vedette.topology.StandbyReport;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The actions of SENTINEL NODE for a pair of groups: those of the operator, and those of the other group. Runs on the node's event loop. */
public record SiteCommands(SiteWatch watch) {
    private static final long TAKEOVER_MILLIS = 30_000;
    private static final long POLL_MILLIS = 20;

    /** Returns null for any other action. */
    public @Nullable Future<String> run(String action, List<String> arguments) {
        return switch (action + "/" + arguments.size()) {
            case "site/1" -> watch.describeAfter(InfoFields.whole(arguments.getFirst(), 0));
            case "pair/3" ->
                watch.commit(rules -> rules.pair(
                        arguments.getFirst(),
                        addresses(arguments.get(1)),
                        arguments.getLast().equals("sharded")));
            case "handover/2" ->
                watch.commit(rules -> rules.handOver(arguments.getFirst(), InfoFields.whole(arguments.getLast(), -1)));
            case "unpair/0" -> watch.commit(SiteRules::unpair).map(note -> "The group has no standby." + note);
            case "switch/0" -> switchOver();
            case "promote/0", "promote/1" -> promote(!arguments.isEmpty());
            default -> null;
        };
    }

    private static List<String> addresses(String text) {
        List<String> addresses = List.of(text.split(",", -1));
        if (addresses.stream().anyMatch(address -> HostPort.parseOrNull(address) == null)) {
            throw new Refusal("The addresses are invalid.");
        }
        return addresses;
    }

    private Future<String> switchOver() {
        SiteRules before = watch.rules();
        if (!before.group().site().standby()
                && before.peerTerm() <= before.group().site().term()) {
            return awaitActive().map("This group is already active. To switch, name a node of the standby.");
        }
        // A commit proves that this group can finish the switch, before the other one stops its writes.
        return watch.commit(_ -> null)
                .compose(_ -> reports())
                .compose(masters -> {
                    SiteRules rules = watch.rules();
                    if (!rules.group().site().standby() || rules.isHandedOver()) {
                        return Future.succeededFuture("");
                    }
                    rules.checkSwitch(masters, System.currentTimeMillis());
                    return watch.askPeer(
                                    "HANDOVER",
                                    rules.group().id(),
                                    Long.toString(rules.group().site().term()))
                            .recover(cause ->
                                    cause instanceof Refusal ? Future.failedFuture(cause) : Future.succeededFuture(""));
                })
                .compose(
                        _ -> awaitActive()
                                .recover(
                                        cause -> Future.failedFuture(
                                                "The switch has not finished: " + cause.getMessage()
                                                        + ". The other group may have stopped its writes. Repeat the command, or run 'vedette group promote' at that group.")))
                .map("This group is active, and has every write. The other group is its standby.");
    }

    private Future<List<StandbyReport>> reports() {
        return watch.masters()
                .recover(cause -> Future.failedFuture(new Refusal("In this group, " + cause.getMessage() + ".")));
    }

    private Future<String> promote(boolean force) {
        Future<List<StandbyReport>> before = force ? Future.succeededFuture(List.of()) : reports();
        return before.compose(masters -> watch.commit(rules -> rules.promote(masters, force)))
                .compose(_ -> awaitActive()
                        .recover(cause -> Future.failedFuture("The group is promoted, but " + cause.getMessage())))
                .map(masters -> {
                    long millis = SiteRules.dataMillis(masters);
                    return "This group is active."
                            + (millis == 0
                                    ? ""
                                    : " It has the other group's writes from before " + Instant.ofEpochMilli(millis)
                                            + ", and may lack later ones.");
                });
    }

    private Future<List<StandbyReport>> awaitActive() {
        return awaitActive(watch.platform.nowMs() + TAKEOVER_MILLIS);
    }

    private Future<List<StandbyReport>> awaitActive(long endMs) {
        return watch.masters()
                .compose(masters -> masters.stream().anyMatch(StandbyReport::standby)
                        ? Future.<List<StandbyReport>>failedFuture("this group is still a standby")
                        : Future.succeededFuture(masters))
                .recover(cause -> watch.platform.nowMs() >= endMs
                        ? Future.failedFuture(cause)
                        : Future.<Void>future(due -> watch.platform.after(POLL_MILLIS, due::complete))
                                .compose(_ -> awaitActive(endMs)));
    }
}

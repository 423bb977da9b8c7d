package dev.vedette.sentinel.observe;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.DataNode;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.State;
import dev.vedette.sentinel.decide.Timer;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Periodically runs the {@link AccessProbe} on every group, and logs each new finding. No decision depends on the results. */
public final class FailoverRisks {

    private enum Kind {
        PERMISSION(
                "%s denies this sentinel %s, so a failover would fail or lose writes. Check the ACL of auth-user, and rename-command"),
        MASTERAUTH(
                "%s could not log in to %s, so it could not replicate after a failover. Correct its masteruser and masterauth"),
        UNCHECKED("the masterauth of %s is not checked, because this sentinel cannot run %s there");

        private final String format;

        Kind(String format) {
            this.format = format;
        }
    }

    /** A finding about a node. The subject names the denied commands, or the node that refuses the login. */
    private record Risk(String master, Kind kind, String node, String subject) {
        String infoLine() {
            return "name=" + master + ",kind=" + kind.name().toLowerCase(Locale.ROOT) + ",node=" + node + ",subject="
                    + subject;
        }
    }

    private static final int INFO_PERIODS_PER_CHECK = 3;

    private final AccessProbe probe;
    private final Logger log;
    private List<Risk> current = List.of();
    private boolean running;
    private long periods;
    private long periodStartMs = -1;

    public FailoverRisks(AccessProbe probe, Logger log) {
        this.probe = probe;
        this.log = log;
    }

    public List<String> infoLines() {
        return current.stream().map(Risk::infoLine).sorted().toList();
    }

    /** Starts a check if one is due. The first one leaves an INFO period for discovering the replicas. */
    public void tick(State state, Rules rules, long nowMs) {
        if (running || (periodStartMs >= 0 && nowMs - periodStartMs < rules.ms(Timer.INFO_PERIOD))) {
            return;
        }
        periodStartMs = nowMs;
        if (periods++ % INFO_PERIODS_PER_CHECK != 1) {
            return;
        }
        running = true;
        Set<Risk> found = new HashSet<>();
        List<Future<?>> checks = new ArrayList<>();
        for (Master master : state.masters()) {
            Address address = master.node().address();
            for (Replica replica : master.replicas()) {
                if (isUp(master.node())
                        && isUp(replica.node())
                        && !master.failover().inProgress()) {
                    checks.add(check(rules, master, address, replica.address(), found));
                    checks.add(check(rules, master, replica.address(), address, found));
                }
            }
        }
        Future.join(checks).onComplete(_ -> finished(found));
    }

    private Future<?> check(Rules rules, Master master, Address node, Address target, Set<Risk> found) {
        String name = shown(rules, node);
        return probe.deniedCommands(master.linkTo(node))
                .compose(denied -> {
                    if (!denied.isEmpty()) {
                        found.add(new Risk(master.name(), Kind.PERMISSION, name, String.join(" ", denied)));
                    }
                    return probe.refusesLogin(master.linkTo(node), master.linkTo(target));
                })
                .andThen(refused -> {
                    if (refused.cause() instanceof AccessProbe.Unreadable) {
                        found.add(new Risk(master.name(), Kind.UNCHECKED, name, "CONFIG GET"));
                    } else if (refused.succeeded() && refused.result()) {
                        found.add(new Risk(master.name(), Kind.MASTERAUTH, name, shown(rules, target)));
                    }
                });
    }

    private void finished(Set<Risk> found) {
        for (Risk risk : found) {
            if (!current.contains(risk)) {
                log.log(
                        risk.kind == Kind.UNCHECKED ? Level.INFO : Level.WARNING,
                        "Failover check of " + risk.master + ": "
                                + risk.kind.format.formatted(risk.node, risk.subject));
            }
        }
        current = List.copyOf(found);
        running = false;
    }

    private static boolean isUp(DataNode node) {
        return node.link().connected() && !node.health().down();
    }

    private static String shown(Rules rules, Address address) {
        return address.shown(rules) + ":" + address.port();
    }
}

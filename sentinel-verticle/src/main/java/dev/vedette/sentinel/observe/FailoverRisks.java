package dev.vedette.sentinel.observe;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.MonitoredServer;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.State;
import dev.vedette.sentinel.decide.Timer;
import dev.vedette.sentinel.observe.AccessProbe.Login;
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
        PSYNC("the masteruser of %s may not run PSYNC on %s, so it could not replicate after a failover. Add +psync"),
        UNCHECKED("replication logins are not fully checked, because %s does not let this sentinel run %s");

        private final String format;

        Kind(String format) {
            this.format = format;
        }
    }

    /** A finding about a server. The subject names the denied commands, or the server that refuses the login. */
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
    private long checkedMs;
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
            for (Replica replica : master.replicas()) {
                if (isUp(master.node())
                        && isUp(replica.node())
                        && !master.failover().inProgress()) {
                    checks.add(check(rules, master, master.node(), replica.node(), found));
                    checks.add(check(rules, master, replica.node(), master.node(), found));
                }
            }
        }
        checkedMs = nowMs;
        Future.join(checks).onComplete(_ -> finished(found));
    }

    private Future<?> check(Rules rules, Master master, MonitoredServer node, MonitoredServer target, Set<Risk> found) {
        String name = shown(rules, node.address());
        String targetName = shown(rules, target.address());
        Risk noConfig = new Risk(master.name(), Kind.UNCHECKED, name, "CONFIG GET");
        Risk noDryRun = new Risk(master.name(), Kind.UNCHECKED, targetName, "ACL DRYRUN");
        LinkId.ToNode link = master.linkTo(node.address());
        Future<Login> login = isSettled(noConfig, node)
                ? Future.succeededFuture(Login.UNKNOWN)
                : probe.testLogin(link, master.linkTo(target.address()), !isSettled(noDryRun, target));
        return Future.join(
                probe.deniedCommands(link).onSuccess(denied -> {
                    if (!denied.isEmpty()) {
                        found.add(new Risk(master.name(), Kind.PERMISSION, name, String.join(" ", denied)));
                    }
                }),
                login.onSuccess(outcome -> {
                    switch (outcome) {
                        case WORKS -> {}
                        case REFUSED -> found.add(new Risk(master.name(), Kind.MASTERAUTH, name, targetName));
                        case NO_PSYNC -> found.add(new Risk(master.name(), Kind.PSYNC, name, targetName));
                        case UNKNOWN -> found.add(noConfig);
                        case PSYNC_UNKNOWN -> found.add(noDryRun);
                    }
                }));
    }

    /** A minimal ACL is no fault, and each refusal counts in the server's ACL LOG. So it is tried once per monitoring connection. */
    private boolean isSettled(Risk unchecked, MonitoredServer node) {
        return current.contains(unchecked) && node.link().commandSinceMs() < checkedMs;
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

    private static boolean isUp(MonitoredServer node) {
        return node.link().connected() && !node.health().down();
    }

    private static String shown(Rules rules, Address address) {
        return address.shown(rules) + ":" + address.port();
    }
}

package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.messages.Message;
import java.util.List;
import java.util.Optional;

/**
 * The summary of the deployment: the worst problem, or else a recent failover, or else the healthy state.
 *
 * @param level {@code ok} or {@code info} if the deployment is healthy; otherwise {@code unknown}, {@code warn} or {@code alert}
 * @param title a few words
 * @param detail one or two sentences
 * @param advice the remedy; may be empty
 * @param others the remaining conditions, most severe first
 * @param news the recent failover, if there is one
 */
public record Headline(
        String level, Message title, Message detail, Message advice, List<Condition> others, Optional<Condition> news) {
    /** How long a finished failover stays in the headline. */
    static final long NEWS_MILLIS = 60_000;

    public Headline {
        others = List.copyOf(others);
    }

    public static Headline of(Assessment assessment) {
        DeploymentView view = assessment.view();
        List<Condition> conditions = assessment.conditions();
        Optional<Condition> news = news(view);
        if (!conditions.isEmpty() && conditions.getFirst().severity() != Severity.INFO) {
            Condition worst = conditions.getFirst();
            return new Headline(
                    worst.severity().level(),
                    worst.title(),
                    worst.detail(),
                    worst.advice(),
                    conditions.subList(1, conditions.size()),
                    news);
        }
        if (news.isPresent()) {
            return new Headline("info", news.get().title(), news.get().detail(), Message.NONE, conditions, news);
        }
        Message counts = Message.of(
                "healthy.detail",
                "masters",
                count(view, "master"),
                "replicas",
                count(view, "replica"),
                "sentinels",
                count(view, "sentinel"));
        int hosts = assessment.shards().stream()
                .mapToInt(shard -> shard.group().hosts().size())
                .sum();
        return new Headline(
                conditions.isEmpty() ? "ok" : "info",
                Message.of("healthy.title"),
                hosts == 0 ? counts : Message.of("healthy.hosts", "hosts", hosts, "counts", counts),
                Message.NONE,
                conditions,
                news);
    }

    /** Describes a completed failover: the new master, the cause, the duration and any lost writes. */
    public static Condition story(FailoverRecord failover) {
        Message duration = Message.of("failover.duration", "seconds", TextFormats.seconds(failover.durationMillis()));
        Message lost = failover.lostWrites() == 0
                ? Message.NONE
                : Message.of("failover.lost", "writes", failover.lostWrites());
        return Condition.of(
                Severity.INFO,
                "failover",
                List.of(failover.newMaster(), failover.oldMaster()),
                "new",
                failover.newMaster(),
                "old",
                failover.oldMaster(),
                "name",
                failover.master(),
                "cause",
                failover.cause(),
                "outage",
                duration.and(lost));
    }

    private static Optional<Condition> news(DeploymentView view) {
        return view.failovers().stream()
                .findFirst()
                .filter(failover -> view.reach() == DeploymentView.Reach.CONNECTED
                        && view.nowMillis() - failover.lastMillis() < NEWS_MILLIS)
                .filter(failover -> isCurrent(failover, view))
                .flatMap(failover -> switch (failover.phase()) {
                    case DONE -> Optional.of(story(failover));
                    case CLEARED ->
                        Optional.of(Condition.of(
                                Severity.INFO,
                                "master-recovered",
                                List.of(failover.oldMaster()),
                                "name",
                                failover.master()));
                    default -> Optional.<Condition>empty();
                });
    }

    /** The console misses the failovers that happen while it is stopped or partitioned. */
    private static boolean isCurrent(FailoverRecord failover, DeploymentView view) {
        String master = failover.phase() == FailoverRecord.Phase.DONE ? failover.newMaster() : failover.oldMaster();
        // Sentinels announce a failover before their reports show it.
        boolean announced = view.nowMillis() - failover.lastMillis() < Transition.ROLE_CHANGE_MILLIS;
        return announced
                || FamilyGroup.of(view).stream()
                        .anyMatch(group -> group.master().equals(master));
    }

    private static long count(DeploymentView view, String role) {
        return view.nodes().stream()
                .filter(node -> node.role().equals(role) && node.isKnownAlive())
                .count();
    }
}

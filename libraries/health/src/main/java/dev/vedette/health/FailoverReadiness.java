package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.QuorumFields;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines whether the sentinels could replace a monitored group's master now. */
final class FailoverReadiness {
    /**
     * A reason why no failover can happen.
     *
     * @param code the code of the condition
     */
    record Obstacle(String code, Message cause, Message advice) {}

    private final FamilyGroup group;
    private final @Nullable MemberList members;
    private final Optional<NodeView> master;

    FailoverReadiness(DeploymentView view, FamilyGroup group) {
        this.group = group;
        this.members = view.families().stream()
                .filter(family -> family.name().equals(group.name()))
                .findFirst()
                .map(DeploymentView.Family::members)
                .orElse(null);
        this.master = view.node(group.master());
    }

    /** Returns the condition of a group whose master is running; empty if a failover is known to be possible. */
    Optional<Condition> condition() {
        List<String> nodes = List.of(group.master());
        return obstacle()
                .map(obstacle -> Condition.worded(
                        Severity.WARN,
                        obstacle.code(),
                        "no-failover",
                        nodes,
                        "name",
                        group.name(),
                        "cause",
                        obstacle.cause(),
                        "advice",
                        obstacle.advice()))
                .or(this::risk)
                .or(() -> members == null
                        ? Optional.of(Condition.of(Severity.UNKNOWN, "failover-unknown", nodes, "name", group.name()))
                        : Optional.empty());
    }

    /** Returns the first wrong masterauth or missing permission that a sentinel's checks have found. */
    private Optional<Condition> risk() {
        return Stream.of("masterauth", "psync", "permission")
                .flatMap(kind -> sentinelLines("failover_risk").filter(risk -> kind.equals(risk.get("kind"))))
                .findFirst()
                .map(risk -> Condition.worded(
                        Severity.WARN,
                        "failover-risk",
                        "failover-risk." + risk.get("kind"),
                        List.of(group.master()),
                        "server",
                        risk.getOrDefault("node", ""),
                        "subject",
                        risk.getOrDefault("subject", "")));
    }

    Optional<Obstacle> obstacle() {
        return lackOfVotes().or(this::lackOfMajority).or(this::lackOfReplicas);
    }

    /** Returns whether these sentinels alone could authorize a failover. In quorum mode, the voters' majority is needed. */
    boolean hasVotesAmong(Predicate<NodeView> remains) {
        List<NodeView> usable =
                group.sentinels().stream().filter(remains).filter(this::canVote).toList();
        if (!isQuorumMode()) {
            return usable.size() >= Math.max(quorum(), sentinels() / 2 + 1);
        }
        List<Map<String, String>> voters = usable.stream()
                .flatMap(sentinel -> lines(sentinel, "quorum"))
                .filter(line -> !"none".equals(line.get("role")))
                .toList();
        return usable.size() >= quorum()
                && voters.stream()
                        .anyMatch(line -> 2L * voters.size() > InfoFields.whole(line.getOrDefault("voters", ""), 0));
    }

    /** Returns whether one of these replicas could be promoted. */
    boolean hasCandidateAmong(Predicate<NodeView> remains) {
        return group.servers().stream()
                .filter(node -> !node.id().equals(group.master()))
                .filter(remains)
                .anyMatch(replica -> flaw(replica).isEmpty());
    }

    /** Returns the number of sentinels, including those that only other sentinels know. */
    long sentinels() {
        return Math.max(
                group.sentinels().size(),
                views().mapToLong(NodeView.SentinelView::sentinels).max().orElse(0));
    }

    /** Returns how many reachable sentinels report the given master as down. */
    long suspecting(String address) {
        return views().filter(
                        seen -> seen.address().equals(address) && !seen.status().equals("ok"))
                .count();
    }

    /** Returns the configured quorum, or 0 if it is unknown. */
    long quorum() {
        return members == null ? 0 : members.quorum();
    }

    private Stream<NodeView.SentinelView> views() {
        return group.sentinels().stream()
                .filter(node -> !node.silent())
                .flatMap(node -> node.sentinelViews().stream())
                .filter(seen -> seen.master().equals(group.name()));
    }

    private Optional<Obstacle> lackOfVotes() {
        long needed = Math.max(quorum(), sentinels() / 2 + 1);
        long usable = group.sentinels().stream().filter(this::canVote).count();
        String remedy = isQuorumMode() ? "obstacle.start-voters" : "obstacle.start-sentinels";
        Message advice = Message.of(needed > sentinels() ? "obstacle.lower-quorum" : remedy, "name", group.name());
        // Without a member list, a sentinel that the console does not know may well be running.
        long unlisted = members == null ? sentinels() - group.sentinels().size() : 0;
        if (views().findAny().isEmpty() || usable + unlisted < needed) {
            return Optional.of(new Obstacle(
                    "no-quorum",
                    Message.of("obstacle.sentinels", "usable", usable, "all", sentinels(), "needed", needed),
                    advice));
        }
        return members == null || members.quorumProblem().isEmpty()
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        "no-quorum", Message.of("obstacle.ckquorum", "reply", members.quorumProblem()), advice));
    }

    /** In quorum mode, a promotion must be committed by a majority of the voters, which may be fewer than the sentinels. */
    private Optional<Obstacle> lackOfMajority() {
        boolean committing = sentinelLines("quorum").anyMatch(voter -> "1".equals(voter.get("majority")));
        return committing || !isQuorumMode()
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        "no-quorum",
                        Message.of("obstacle.voters"),
                        Message.of("obstacle.start-voters", "name", group.name())));
    }

    /** Returns a condition if a voter reports that the group cannot commit, which the master may not know. */
    Optional<Condition> blockedByVoters() {
        return sentinelLines("quorum")
                .filter(voter -> "blocked".equals(voter.get("state")))
                .findFirst()
                .map(voter -> Condition.worded(
                        Severity.ALERT,
                        "quorum-blocked",
                        "quorum-blocked.voters",
                        List.of(group.master()),
                        "name",
                        group.name()));
    }

    /** Returns this group's numbered lines with this prefix from the INFO of each reachable sentinel. */
    private Stream<Map<String, String>> sentinelLines(String prefix) {
        return group.sentinels().stream().filter(NodeView::isReporting).flatMap(sentinel -> lines(sentinel, prefix));
    }

    private Stream<Map<String, String>> lines(NodeView sentinel, String prefix) {
        return sentinel.sentinelLines(prefix).filter(line -> group.name().equals(line.get("name")));
    }

    private boolean isQuorumMode() {
        return master.filter(node -> QuorumFields.of(node.info()).isActive()).isPresent();
    }

    private boolean canVote(NodeView sentinel) {
        boolean monitors = sentinel.via() == NodeView.Via.MENTION
                || sentinel.refusesLogin()
                || sentinel.sentinelViews().stream()
                        .anyMatch(seen -> seen.master().equals(group.name()));
        return sentinel.isKnownAlive()
                && monitors
                && sentinel.info().number("sentinel_tilt", 0) == 0
                && !ServerRules.cannotSave(sentinel);
    }

    private Optional<Obstacle> lackOfReplicas() {
        List<NodeView> replicas = group.servers().stream()
                .filter(node -> !node.id().equals(group.master()))
                .toList();
        if (replicas.isEmpty()) {
            boolean unlisted = members == null && views().anyMatch(seen -> seen.replicas() > 0);
            return unlisted
                    ? Optional.empty()
                    : Optional.of(new Obstacle(
                            "no-candidate", Message.of("obstacle.no-replica"), Message.of("obstacle.add-replica")));
        }
        List<String> flaws = replicas.stream().map(this::flaw).toList();
        if (flaws.contains("")) {
            return Optional.empty();
        }
        // The advice is for a running replica if there is one, because that is the quickest to fix.
        int first = IntStream.range(0, flaws.size())
                .filter(i -> !flaws.get(i).equals("unreachable"))
                .findFirst()
                .orElse(0);
        String node = replicas.get(first).id();
        return Optional.of(new Obstacle(
                "no-candidate",
                Message.of(
                        "obstacle.replicas",
                        "example",
                        Message.of("replica." + flaws.get(first) + ".cause", "node", node)),
                Message.of("replica." + flaws.get(first) + ".advice", "node", node)));
    }

    /** Returns why the replica cannot be promoted, as part of a message code; empty if it can. */
    private String flaw(NodeView replica) {
        InfoFields info = replica.info();
        if (!replica.isKnownAlive()) {
            return "unreachable";
        }
        if (info.number("slave_priority", 1) == 0) {
            return "priority";
        }
        if (!replica.refusesLogin() && !hasData(replica)) {
            return "unsynced";
        }
        if (master.map(node -> QuorumFields.of(node.info()))
                .filter(quorum -> quorum.excludes(replica.id(), info))
                .isPresent()) {
            return "out-of-sync";
        }
        return isCandidateOfSentinels(replica) ? "" : "unlisted";
    }

    /** A replica's link is down whenever its master is, so the link counts only while the master runs. */
    private boolean hasData(NodeView replica) {
        NodeView.Following following = replica.following();
        boolean masterRuns = master.filter(NodeView::isKnownAlive).isPresent();
        boolean wasLinked =
                following.link().equals("down") && replica.info().number("master_link_down_since_seconds", 0) >= 0;
        return following.master().equals(group.master())
                && replica.info().number("replica_apply_failed", 0) == 0
                && (following.link().equals("up") || !masterRuns && wasLinked);
    }

    /** Sentinels promote only replicas that they know, and their information can be ten seconds old. */
    private boolean isCandidateOfSentinels(NodeView replica) {
        if (members == null) {
            return true;
        }
        List<MemberList.Entry> listed = members.replicas();
        if (replica.info().text("replica_announced").equals("0")) {
            return views().anyMatch(seen -> seen.replicas() > listed.size()); // SENTINEL REPLICAS omits it.
        }
        return listed.stream().anyMatch(entry -> entry.is(replica) && entry.alive() && entry.priority() != 0);
    }
}

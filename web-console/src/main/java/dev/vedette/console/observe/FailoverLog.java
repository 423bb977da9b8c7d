package dev.vedette.console.observe;

import dev.vedette.health.view.FailoverRecord;
import dev.vedette.health.view.NodeId;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.messages.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Groups sentinel events into failovers. At most one failover is in progress per master name.
 * {@link ShardFailovers} adds the completed failovers of clusters.
 *
 * <pre>
 *   SUSPECTED -> AGREED -> ELECTING -> PROMOTING -> RECONFIGURING -> DONE
 *       |           |          |           |
 *       +-----------+          +-----------+--> ABORTED   (a later attempt resumes the same failover)
 *               +--> CLEARED
 * </pre>
 *
 * <p>Early phases are skipped in a manual failover, or if the console starts in the middle of one. Sentinels switch at
 * different times, so events within {@link #LINGER_MILLIS} after the end still belong to the failover.
 *
 * <p>The events supply the time. Not thread-safe; owned by {@link DeploymentState}.
 */
final class FailoverLog {

    /** Size of the history; the oldest failover is dropped first. */
    static final int FAILOVERS_MAX = 20;

    /** Maximum number of events stored per failover. Later events still change its phase. */
    static final int EVENTS_MAX = 200;

    /** How long after a failover ends further events for its master are still attached to it. */
    static final long LINGER_MILLIS = 15_000;

    /** After the new master is announced, a failover with no further events for this long is marked complete. */
    static final long QUIET_MILLIS = 20_000;

    /** A failover ends after this long without an event, if all sentinels agree on a working master. */
    static final long SETTLE_MILLIS = 10_000;

    /** A failover that starts within this time after a user's request is attributed to that user. */
    private static final long REQUEST_MILLIS = 45_000;

    /** {@code master} is a node ID or a master name. */
    private record Request(String master, String user, long atMillis) {}

    private static final class Draft {
        final long number;
        final String master;
        final long startedMillis;
        final String oldMaster;
        final Map<FailoverRecord.Step, Long> milestones = new EnumMap<>(FailoverRecord.Step.class);
        final List<SeenEvent> events = new ArrayList<>();
        final Set<String> suspecting = new HashSet<>();

        String problem = "";
        boolean couldNotSave;
        boolean couldNotWrite;

        /** Whether a sentinel has reported a planned failover: on request, or because the master is stopping. */
        boolean planned;

        /** The console user who started the failover; empty for an anonymous user, and null if there was no request. */
        @Nullable
        String user;

        long lostWrites;
        /** True once the outage behind an aborted attempt has ended, so the next attempt starts a new failover. */
        boolean over;

        FailoverRecord.Phase phase = FailoverRecord.Phase.SUSPECTED;
        String newMaster = "";
        String leader = "";
        long lastMillis;

        /** The stored record, if this failover was restored from an earlier run. */
        @Nullable
        FailoverRecord restored;

        @Nullable
        FailoverRecord frozen;

        Draft(long number, String master, String oldMaster, long startedMillis) {
            this.number = number;
            this.master = master;
            this.oldMaster = oldMaster;
            this.startedMillis = startedMillis;
            this.lastMillis = startedMillis;
        }

        void reached(FailoverRecord.Step step, long atMillis) {
            milestones.putIfAbsent(step, atMillis);
        }

        boolean acceptsEvents(long nowMillis) {
            return phase.isRunning() || nowMillis - lastMillis <= LINGER_MILLIS;
        }

        void add(SeenEvent event) {
            lastMillis = Math.max(lastMillis, event.atMillis());
            if (events.size() < EVENTS_MAX) {
                events.add(event);
            }
            frozen = null;
        }

        private Message cause() {
            if (restored != null) {
                return restored.cause();
            }
            if (milestones.containsKey(FailoverRecord.Step.SDOWN)
                    || milestones.containsKey(FailoverRecord.Step.ODOWN)) {
                if (problem.isEmpty()) {
                    return Message.of(couldNotSave ? "cause.disk" : "cause.unreachable");
                }
                return Message.of("cause.error", "error", problem);
            }
            if (user != null) {
                return user.isEmpty() ? Message.of("cause.manual") : Message.of("cause.user", "user", user);
            }
            if (couldNotWrite) {
                return Message.of(couldNotSave ? "cause.disk" : "cause.unwritable");
            }
            if (planned) {
                return Message.of("cause.planned");
            }
            // The events of a failure may have been lost, so their absence proves nothing.
            return problem.isEmpty() ? Message.of("cause.unknown") : Message.of("cause.error", "error", problem);
        }

        FailoverRecord freeze() {
            FailoverRecord snapshot = frozen;
            if (snapshot == null) {
                snapshot = new FailoverRecord(
                        number,
                        master,
                        oldMaster,
                        newMaster,
                        leader,
                        phase,
                        new EnumMap<>(milestones),
                        startedMillis,
                        lastMillis,
                        cause(),
                        lostWrites,
                        List.copyOf(events));
                frozen = snapshot;
            }
            return snapshot;
        }
    }

    private final Deque<Draft> drafts = new ArrayDeque<>();

    /** The cause of the latest failed poll, by node. */
    private final Map<String, String> problems = new HashMap<>();

    /** Servers whose latest report shows a failed save. */
    private final Set<String> cannotSave = new HashSet<>();

    /** The latest failover that a console user has requested. */
    private @Nullable Request request;

    private long count;

    /**
     * Restores the history of an earlier run. Skips failovers that were in progress, because their outcome is unknown.
     */
    void restore(List<FailoverRecord> failovers) {
        for (FailoverRecord failover : failovers) {
            if (drafts.size() < FAILOVERS_MAX && !failover.phase().isRunning()) {
                Draft draft =
                        new Draft(failover.number(), failover.master(), failover.oldMaster(), failover.startedMillis());
                draft.phase = failover.phase();
                draft.newMaster = failover.newMaster();
                draft.leader = failover.leader();
                draft.lastMillis = failover.lastMillis();
                draft.milestones.putAll(failover.milestones());
                draft.events.addAll(failover.events());
                draft.over = true;
                draft.lostWrites = failover.lostWrites();
                draft.restored = failover;
                draft.frozen = failover;
                drafts.addLast(draft);
                count = Math.max(count, failover.number());
            }
        }
    }

    /** Records that a server is a master and accepts writes. */
    void recordWritableMaster(String node) {
        problems.remove(node);
        for (Draft draft : drafts) {
            draft.over |= draft.oldMaster.equals(node) && draft.phase == FailoverRecord.Phase.ABORTED;
        }
    }

    /** Records why a node is unreachable, as the possible cause of a failover. */
    void recordPollFailure(String node, String problem) {
        if (problems.size() < DeploymentState.NODES_MAX) {
            problems.put(node, problem);
        }
        for (Draft draft : drafts) {
            if (draft.oldMaster.equals(node) && draft.phase.isRunning() && draft.problem.isEmpty()) {
                draft.problem = problem;
                draft.frozen = null;
            }
        }
    }

    void recordDiskState(String node, boolean failing) {
        if (!failing) {
            cannotSave.remove(node);
        } else if (cannotSave.size() < DeploymentState.NODES_MAX) {
            cannotSave.add(node);
        }
    }

    void recordRequest(String master, String user, long nowMillis) {
        request = new Request(master, user, nowMillis);
    }

    /** Records that a demoted master discarded writes that its new master did not have. */
    void lost(String node, long writes) {
        drafts.stream()
                .filter(draft ->
                        draft.oldMaster.equals(node) && draft.milestones.containsKey(FailoverRecord.Step.SWITCHED))
                .findFirst()
                .ifPresent(draft -> {
                    draft.lostWrites += writes;
                    draft.frozen = null;
                });
    }

    /** Assigns a sentinel event to a failover and updates the phase. */
    void recordSentinelEvent(SeenEvent event) {
        EventText about = EventText.parse(event.text());
        switch (event.type()) {
            case "+sdown" -> {
                if (about.kind().equals("master")) {
                    Draft draft = begun(about, event);
                    draft.suspecting.add(event.source());
                    draft.reached(FailoverRecord.Step.SDOWN, event.atMillis());
                    draft.add(event);
                } else {
                    follow(about.master(), event);
                }
            }
            case "+odown" -> {
                Draft draft = begun(about, event);
                draft.suspecting.add(event.source());
                draft.reached(FailoverRecord.Step.ODOWN, event.atMillis());
                raise(draft, FailoverRecord.Phase.AGREED);
                draft.add(event);
            }
            case "-odown" -> {
                Draft draft = latest(about.master(), event.atMillis());
                if (draft != null) {
                    if (draft.phase == FailoverRecord.Phase.AGREED) {
                        draft.phase = FailoverRecord.Phase.SUSPECTED;
                    }
                    draft.add(event);
                }
            }
            case "-sdown" -> {
                Draft draft = latest(about.master(), event.atMillis());
                if (draft != null) {
                    if (about.kind().equals("master")) {
                        draft.suspecting.remove(event.source());
                        draft.over |= draft.suspecting.isEmpty() && draft.phase == FailoverRecord.Phase.ABORTED;
                        if (draft.suspecting.isEmpty() && draft.phase.compareTo(FailoverRecord.Phase.ELECTING) < 0) {
                            draft.phase = FailoverRecord.Phase.CLEARED;
                        }
                    }
                    draft.add(event);
                }
            }
            case "+planned-failover" -> {
                Draft draft = begun(about, event);
                draft.planned = true;
                draft.add(event);
            }
            case "+try-failover" -> {
                Draft draft = begun(about, event);
                if (draft.phase == FailoverRecord.Phase.ABORTED) {
                    draft.phase = FailoverRecord.Phase.ELECTING;
                    draft.leader = "";
                    draft.newMaster = "";
                }
                draft.reached(FailoverRecord.Step.TRY, event.atMillis());
                raise(draft, FailoverRecord.Phase.ELECTING);
                draft.add(event);
            }
            case "+elected-leader" -> {
                Draft draft = begun(about, event);
                draft.leader = event.source();
                draft.reached(FailoverRecord.Step.ELECTED, event.atMillis());
                raise(draft, FailoverRecord.Phase.PROMOTING);
                draft.add(event);
            }
            case "+selected-slave" -> {
                Draft draft = begun(about, event);
                draft.leader = event.source();
                draft.newMaster = about.instance();
                draft.reached(FailoverRecord.Step.SELECTED, event.atMillis());
                raise(draft, FailoverRecord.Phase.PROMOTING);
                draft.add(event);
            }
            case "+promoted-slave" -> {
                Draft draft = begun(about, event);
                draft.newMaster = about.instance();
                draft.reached(FailoverRecord.Step.PROMOTED, event.atMillis());
                raise(draft, FailoverRecord.Phase.RECONFIGURING);
                draft.add(event);
            }
            case "+failover-end", "+failover-end-for-timeout" -> {
                Draft draft = latest(about.master(), event.atMillis());
                if (draft != null) {
                    draft.reached(FailoverRecord.Step.END, event.atMillis());
                    if (draft.milestones.containsKey(FailoverRecord.Step.SWITCHED)) {
                        draft.phase = FailoverRecord.Phase.DONE;
                    }
                    draft.add(event);
                }
            }
            case "+switch-master" -> switched(event);
            case "+new-epoch", "+vote-for-leader" -> {
                for (Draft draft : drafts) {
                    if (draft.acceptsEvents(event.atMillis())) {
                        draft.add(event);
                    }
                }
            }
            case "+reset-master", "-monitor" -> {
                Draft draft = latest(about.master(), event.atMillis());
                if (draft != null && draft.phase.isRunning()) {
                    draft.phase = FailoverRecord.Phase.CLEARED;
                    draft.add(event);
                }
            }
            default -> {
                if (event.type().startsWith("-failover-abort")) {
                    Draft draft = latest(about.master(), event.atMillis());
                    if (draft != null) {
                        // A candidate that lost the election does not abort the failover that another sentinel leads.
                        if (draft.phase.isRunning()
                                && (draft.leader.isEmpty() || draft.leader.equals(event.source()))) {
                            draft.phase = FailoverRecord.Phase.ABORTED;
                        }
                        draft.add(event);
                    }
                } else {
                    follow(about.master(), event);
                }
            }
        }
    }

    /** Records a completed failover in cluster mode, with the recent events since its first milestone. */
    void recordShardFailover(
            String shard,
            TrackedNode old,
            TrackedNode successor,
            Map<FailoverRecord.Step, Long> milestones,
            List<SeenEvent> recent) {
        Draft draft = begin(shard, old.id, Collections.min(milestones.values()));
        draft.phase = FailoverRecord.Phase.DONE;
        draft.newMaster = successor.id;
        draft.milestones.putAll(milestones);
        draft.lastMillis = Collections.max(milestones.values());
        draft.couldNotWrite = old.roles.wasUnwritable();

        recent.stream()
                .filter(event -> event.source().equals(SeenEvent.CONSOLE) && event.atMillis() >= draft.startedMillis)
                .forEach(draft::add);
    }

    /** Attaches an event that the console generated to every current failover. */
    void recordConsoleEvent(SeenEvent event) {
        for (Draft draft : drafts) {
            if (draft.acceptsEvents(event.atMillis())) {
                draft.add(event);
            }
        }
    }

    /** Marks failovers complete after {@link #QUIET_MILLIS}. */
    void tick(long nowMillis) {
        for (Draft draft : drafts) {
            if (draft.phase.isRunning()
                    && draft.milestones.containsKey(FailoverRecord.Step.SWITCHED)
                    && nowMillis - draft.lastMillis > QUIET_MILLIS) {
                draft.phase = FailoverRecord.Phase.DONE;
                draft.frozen = null;
            }
        }
    }

    /** Ends a failover whose last events were lost, as when their sentinel stopped. {@code master} is the undisputed master. */
    void settle(String name, String master, long nowMillis) {
        for (Draft draft : drafts) {
            if (draft.master.equals(name) && draft.phase.isRunning() && nowMillis - draft.lastMillis > SETTLE_MILLIS) {
                boolean replaced = !master.equals(draft.oldMaster);
                draft.phase = replaced ? FailoverRecord.Phase.DONE : FailoverRecord.Phase.CLEARED;
                draft.newMaster = replaced ? master : "";
                draft.frozen = null;
            }
        }
    }

    /** Returns the history, newest first. */
    List<FailoverRecord> failovers() {
        return drafts.stream().map(Draft::freeze).toList();
    }

    private void switched(SeenEvent event) {
        String[] words = event.text().strip().split("\\s+");
        if (words.length < 5) {
            return;
        }
        String from = NodeId.of(words[1], words[2]);
        String to = NodeId.of(words[3], words[4]);
        Draft draft = latest(words[0], event.atMillis());
        if (draft == null && isKnown(words[0], from, to)) {
            return; // A late event from a sentinel that was partitioned.
        }
        if (draft == null || (draft.phase == FailoverRecord.Phase.CLEARED)) {
            draft = begin(words[0], from, event.atMillis());
        }
        draft.newMaster = to;
        draft.reached(FailoverRecord.Step.SWITCHED, event.atMillis());
        if (draft.leader.isEmpty()
                || draft.leader.equals(event.source())
                || draft.milestones.containsKey(FailoverRecord.Step.END)) {
            draft.phase = FailoverRecord.Phase.DONE;
        } else {
            raise(draft, FailoverRecord.Phase.RECONFIGURING);
        }
        draft.add(event);
    }

    /** Returns whether the latest failover of this master name switched from {@code from} to {@code to}. */
    private boolean isKnown(String master, String from, String to) {
        return drafts.stream()
                .filter(draft -> draft.master.equals(master))
                .findFirst()
                .filter(draft -> draft.oldMaster.equals(from) && draft.newMaster.equals(to))
                .isPresent();
    }

    /** Returns the failover to which the event belongs, starting a new one if needed. */
    private Draft begun(EventText about, SeenEvent event) {
        Draft draft = latest(about.master(), event.atMillis());
        if (draft != null) {
            boolean sameMaster = draft.oldMaster.equals(about.masterAddress())
                    || about.masterAddress().isEmpty();
            boolean late = draft.phase == FailoverRecord.Phase.DONE && sameMaster;
            boolean again = draft.phase == FailoverRecord.Phase.ABORTED && sameMaster && !draft.over;
            if (draft.phase.isRunning() || late || again) {
                return draft;
            }
        }
        for (Draft earlier : drafts) {
            // If the master has been down since an aborted attempt, this is the same outage, however old that attempt
            // is.
            if (earlier.master.equals(about.master())) {
                if (earlier.phase == FailoverRecord.Phase.ABORTED
                        && !earlier.over
                        && earlier.oldMaster.equals(about.masterAddress())) {
                    return earlier;
                }
                break;
            }
        }
        return begin(about.master(), about.masterAddress(), event.atMillis());
    }

    private Draft begin(String master, String oldMaster, long atMillis) {
        Draft draft = new Draft(++count, master, oldMaster, atMillis);

        draft.problem = problems.getOrDefault(oldMaster, "");
        draft.couldNotSave = cannotSave.contains(oldMaster);
        if (request != null
                && atMillis - request.atMillis() < REQUEST_MILLIS
                && List.of(master, oldMaster).contains(request.master())) {
            draft.user = request.user();
            request = null;
        }
        drafts.addFirst(draft);
        while (drafts.size() > FAILOVERS_MAX) {
            drafts.removeLast();
        }
        return draft;
    }

    private void follow(String master, SeenEvent event) {
        Draft draft = latest(master, event.atMillis());
        if (draft != null) {
            draft.add(event);
        }
    }

    private @Nullable Draft latest(String master, long nowMillis) {
        for (Draft draft : drafts) {
            if (draft.master.equals(master)) {
                return draft.acceptsEvents(nowMillis) ? draft : null;
            }
        }
        return null;
    }

    private static void raise(Draft draft, FailoverRecord.Phase phase) {
        if (draft.phase.isRunning() && draft.phase.compareTo(phase) < 0) {
            draft.phase = phase;
        }
    }
}

package dev.vedette.sentinel.decide;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The per-master options from sentinel.conf and SENTINEL SET. Times are in milliseconds.
 *
 * @param quorum how many sentinels must agree that the master is down; at least 1
 * @param downAfterMs down-after-milliseconds
 * @param failoverTimeoutMs failover-timeout
 * @param parallelSyncs how many replicas are reconfigured at a time during a failover
 * @param rebootDownAfterMs master-reboot-down-after-period; 0 disables it
 * @param hintMs down-after-hint-milliseconds, the shorter timeout after a hint that the process has exited; 0 disables
 *     it
 * @param failoverEmptied failover-emptied-master: whether to fail over a master that restarted without its data
 * @param notificationScript the script to run for each warning event, or null
 * @param clientReconfigScript the script to run on each master switch, or null
 * @param authUser the user name for the data nodes, or null
 * @param authPass the password for the data nodes, or null
 * @param renamedCommands the rename-command entries, from original name to new name
 */
public record MasterSettings(
        int quorum,
        long downAfterMs,
        long failoverTimeoutMs,
        int parallelSyncs,
        long rebootDownAfterMs,
        long hintMs,
        boolean failoverEmptied,
        @Nullable String notificationScript,
        @Nullable String clientReconfigScript,
        @Nullable String authUser,
        @Nullable String authPass,
        Map<String, String> renamedCommands) {

    public MasterSettings {
        renamedCommands = Map.copyOf(renamedCommands);
    }

    /** Returns the default settings with the given quorum. */
    public static MasterSettings defaults(Rules rules, int quorum) {
        return of(quorum, rules.ms(Timer.DEFAULT_DOWN_AFTER), rules.ms(Timer.DEFAULT_FAILOVER_TIMEOUT), 1);
    }

    /** Returns settings with these values and defaults for all other options. */
    public static MasterSettings of(int quorum, long downAfterMs, long failoverTimeoutMs, int parallelSyncs) {
        return new MasterSettings(
                quorum, downAfterMs, failoverTimeoutMs, parallelSyncs, 0, 0, true, null, null, null, null, Map.of());
    }

    /** Returns a copy with one option changed. */
    public MasterSettings with(Event.Setting option) {
        return with(d -> {
            switch (option) {
                case Event.Setting.DownAfter o -> d.downAfterMs = o.ms();
                case Event.Setting.FailoverTimeout o -> d.failoverTimeoutMs = o.ms();
                case Event.Setting.ParallelSyncs o -> d.parallelSyncs = o.count();
                case Event.Setting.Quorum o -> d.quorum = o.count();
                case Event.Setting.RebootDownAfter o -> d.rebootDownAfterMs = o.ms();
                case Event.Setting.DownAfterHint o -> d.hintMs = o.ms();
                case Event.Setting.FailoverEmptied o -> d.failoverEmptied = o.on();
                case Event.Setting.NotificationScript o -> d.notificationScript = orNull(o.path());
                case Event.Setting.ClientReconfigScript o -> d.clientReconfigScript = orNull(o.path());
                case Event.Setting.AuthUser o -> d.authUser = orNull(o.user());
                case Event.Setting.AuthPass o -> d.authPass = orNull(o.password());
                case Event.Setting.RenameCommand o -> d.renamedCommands = renamed(o);
            }
        });
    }

    private Map<String, String> renamed(Event.Setting.RenameCommand option) {
        Map<String, String> changed = new HashMap<>(renamedCommands);
        changed.keySet().removeIf(option.from()::equalsIgnoreCase);
        if (!option.from().equalsIgnoreCase(option.to())) {
            changed.put(option.from(), option.to());
        }
        return changed;
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private MasterSettings with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.done();
    }

    /** Mutable builder for modified copies of this record. */
    private final class Draft {
        int quorum = quorum();
        long downAfterMs = downAfterMs();
        long failoverTimeoutMs = failoverTimeoutMs();
        int parallelSyncs = parallelSyncs();
        long rebootDownAfterMs = rebootDownAfterMs();
        long hintMs = hintMs();
        boolean failoverEmptied = failoverEmptied();

        @Nullable
        String notificationScript = notificationScript();

        @Nullable
        String clientReconfigScript = clientReconfigScript();

        @Nullable
        String authUser = authUser();

        @Nullable
        String authPass = authPass();

        Map<String, String> renamedCommands = renamedCommands();

        MasterSettings done() {
            return new MasterSettings(
                    quorum,
                    downAfterMs,
                    failoverTimeoutMs,
                    parallelSyncs,
                    rebootDownAfterMs,
                    hintMs,
                    failoverEmptied,
                    notificationScript,
                    clientReconfigScript,
                    authUser,
                    authPass,
                    renamedCommands);
        }
    }
}

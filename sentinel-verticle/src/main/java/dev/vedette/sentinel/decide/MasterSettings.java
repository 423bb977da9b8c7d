package dev.vedette.sentinel.decide;

import java.util.HashMap;
import java.util.Map;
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
        return new MasterSettings(
                option instanceof Event.Setting.Quorum o ? o.count() : quorum,
                option instanceof Event.Setting.DownAfter o ? o.ms() : downAfterMs,
                option instanceof Event.Setting.FailoverTimeout o ? o.ms() : failoverTimeoutMs,
                option instanceof Event.Setting.ParallelSyncs o ? o.count() : parallelSyncs,
                option instanceof Event.Setting.RebootDownAfter o ? o.ms() : rebootDownAfterMs,
                option instanceof Event.Setting.DownAfterHint o ? o.ms() : hintMs,
                option instanceof Event.Setting.FailoverEmptied o ? o.on() : failoverEmptied,
                option instanceof Event.Setting.NotificationScript o ? orNull(o.path()) : notificationScript,
                option instanceof Event.Setting.ClientReconfigScript o ? orNull(o.path()) : clientReconfigScript,
                option instanceof Event.Setting.AuthUser o ? orNull(o.user()) : authUser,
                option instanceof Event.Setting.AuthPass o ? orNull(o.password()) : authPass,
                option instanceof Event.Setting.RenameCommand o ? renamed(o) : renamedCommands);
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
}

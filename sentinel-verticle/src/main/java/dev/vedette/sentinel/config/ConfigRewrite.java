package dev.vedette.sentinel.config;

import dev.vedette.config.ConfigEditor;
import dev.vedette.config.Directive;
import dev.vedette.config.Syntax;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.config.SentinelSettings.KnownSentinel;
import dev.vedette.sentinel.decide.MasterSettings;
import dev.vedette.syntax.Quoting;
import dev.vedette.syntax.UnreadableTextException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates the new contents of a sentinel's config file with a {@link ConfigEditor}. */
final class ConfigRewrite {

    private static final Set<String> KEPT_WHERE_GIVEN = Set.of("save", "client-output-buffer-limit");

    private final ConfigEditor editor;
    private final Set<String> omitted;

    private ConfigRewrite(String old, Set<String> omitted) throws UnreadableTextException {
        this.omitted = omitted;
        editor = new ConfigEditor(old, false);
    }

    /**
     * Returns the file's new contents.
     *
     * @param old the current contents; empty for a new file
     * @param config the configuration to write
     */
    public static String rewrite(String old, SentinelConfig config) throws UnreadableTextException {
        ConfigRewrite rewrite = new ConfigRewrite(old, config.included());
        rewrite.writeDirectives(config);
        rewrite.writeUsers(config);
        rewrite.editor.remove("user");
        rewrite.writeSettings(config.settings());
        return rewrite.editor.finish();
    }

    private void writeDirectives(SentinelConfig config) {
        config.directives().forEach((name, values) -> {
            if (config.included().contains(name) || (KEPT_WHERE_GIVEN.contains(name) && editor.has(name))) {
                return;
            }
            if (name.equals("dir")) {
                editor.put(name, "dir " + Quoting.quote(values.getFirst()), true);
                return;
            }
            Directive directive = SentinelConfig.directive(name);
            for (Syntax.RewriteLine line :
                    directive.syntax().rewrite(name, config.value(name), directive.defaultValue())) {
                editor.put(name, line.text(), line.forced());
            }
        });
    }

    private void writeUsers(SentinelConfig config) {
        if (config.aclFile().isPresent()) {
            return;
        }
        for (List<String> user : config.users()) {
            editor.put(
                    "user",
                    "user " + String.join(" ", user.stream().map(Quoting::word).toList()),
                    true);
        }
    }

    private void writeSettings(SentinelSettings settings) {
        if (settings.myId() != null) {
            sentinel(true, "myid", settings.myId());
        }
        sentinel(!settings.denyScriptsReconfig(), "deny-scripts-reconfig", yesNo(settings.denyScriptsReconfig()));
        sentinel(settings.resolveHostnames(), "resolve-hostnames", yesNo(settings.resolveHostnames()));
        sentinel(settings.announceHostnames(), "announce-hostnames", yesNo(settings.announceHostnames()));
        settings.masters().forEach(this::writeMaster);
        sentinel(true, "current-epoch", String.valueOf(settings.currentEpoch()));
        sentinelIf(settings.announceIp().isEmpty() ? null : settings.announceIp(), "announce-ip");
        sentinelIf(settings.announcePort() == 0 ? null : String.valueOf(settings.announcePort()), "announce-port");
        sentinelIf(settings.sentinelUser(), "sentinel-user");
        sentinelIf(settings.sentinelPass(), "sentinel-pass");
        for (String option : List.of("monitor", "known-replica", "known-sentinel", "rename-command")) {
            editor.remove("sentinel " + option);
        }
        SentinelConfigReader.MASTER_OPTIONS.forEach(option -> editor.remove("sentinel " + option));
    }

    private void writeMaster(SentinelSettings.Master master) {
        String name = master.name();
        MasterSettings options = master.options();
        sentinel(true, "monitor", name, master.host(), String.valueOf(master.port()), String.valueOf(options.quorum()));
        ofMaster("down-after-milliseconds", name, options.downAfterMs(), SentinelSettings.DEFAULT_DOWN_AFTER_MILLIS);
        ofMaster(
                "failover-timeout",
                name,
                options.failoverTimeoutMs(),
                SentinelSettings.DEFAULT_FAILOVER_TIMEOUT_MILLIS);
        ofMaster("parallel-syncs", name, options.parallelSyncs(), SentinelSettings.DEFAULT_PARALLEL_SYNCS);
        ofMaster("notification-script", name, options.notificationScript());
        ofMaster("client-reconfig-script", name, options.clientReconfigScript());
        ofMaster("auth-pass", name, options.authPass());
        ofMaster("auth-user", name, options.authUser());
        ofMaster("master-reboot-down-after-period", name, options.rebootDownAfterMs(), 0);
        ofMaster("down-after-hint-milliseconds", name, options.hintMs(), 0);
        ofMaster("failover-emptied-master", name, options.failoverEmptied() ? null : "no");
        sentinel(true, "config-epoch", name, String.valueOf(master.configEpoch()));
        sentinel(true, "leader-epoch", name, String.valueOf(master.leaderEpoch()));
        for (HostPort replica : master.knownReplicas()) {
            sentinel(true, "known-replica", name, replica.host(), String.valueOf(replica.port()));
        }
        for (KnownSentinel other : master.knownSentinels()) {
            sentinel(
                    true,
                    "known-sentinel",
                    name,
                    other.address().host(),
                    String.valueOf(other.address().port()),
                    other.runId());
        }
        options.renamedCommands()
                .forEach((from, to) -> sentinel(true, "rename-command", name, from.toUpperCase(Locale.ROOT), to));
    }

    /** Writes a numeric per-master option unless it has its default value. */
    private void ofMaster(String option, String master, long value, long defaultValue) {
        if (value != defaultValue) {
            sentinel(true, option, master, String.valueOf(value));
        }
    }

    private void ofMaster(String option, String master, @Nullable String value) {
        if (value != null) {
            sentinel(true, option, master, value);
        }
    }

    private void sentinelIf(@Nullable String value, String option) {
        if (value != null) {
            sentinel(true, option, value);
        }
        editor.remove("sentinel " + option);
    }

    private void sentinel(boolean evenIfNew, String option, String... values) {
        String line = line(option, List.of(values));
        if (omitted.stream().noneMatch(start -> (line + " ").startsWith(start + " "))) {
            editor.put("sentinel " + option, line, evenIfNew);
        }
    }

    /** Returns a {@code sentinel} line as a rewrite spells it. */
    static String line(String option, List<String> values) {
        return values.stream().map(Quoting::word).collect(Collectors.joining(" ", "sentinel " + option + " ", ""));
    }

    private static String yesNo(boolean value) {
        return value ? "yes" : "no";
    }
}

package dev.vedette.store.state.instance;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.instance.Settings.Switch;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/** The configuration, log, clock and identity of one running server. */
public final class Instance {

    /** The configuration from the file, the command line and CONFIG SET. */
    public final ServerConfig config;

    public final System.Logger log;
    public final ServerClock clock;
    /** The random 40-character hexadecimal ID of this server run (INFO run_id). */
    public final String runId;

    private final Keyspace keyspace;
    private final Settings.Reader directives;
    private final Set<Switch> switches = EnumSet.of(Switch.ACTIVE_EXPIRE);
    private Settings settings;

    public Instance(ServerConfig config, Keyspace keyspace, System.Logger log, ServerClock clock, String runId) {
        this.config = config;
        this.keyspace = keyspace;
        this.log = log;
        this.clock = clock;
        this.runId = runId;
        directives = new Settings.Reader(config, new HashSet<>());
        if (Boolean.getBoolean("vedette.audit")) {
            switches.add(Switch.AUDIT_PROPAGATION);
        }
        reloadSettings();
        config.afterChange(this::reloadSettings, directives.names().toArray(String[]::new));
    }

    public Settings settings() {
        return settings;
    }

    public void setSwitch(Switch setting, boolean on) {
        if (on ? switches.add(setting) : switches.remove(setting)) {
            reloadSettings();
        }
    }

    /** Replaces the settings. CONFIG SET does this automatically; {@link ServerConfig#assign} does not. */
    public void reloadSettings() {
        settings = new Settings(directives, switches);
        keyspace.tuneLfu(directives.clamped("lfu-log-factor"), directives.clamped("lfu-decay-time"));
        keyspace.setLfu(settings.evictionPolicy.isLfu());
    }
}

package dev.vedette.store.state.instance;

import dev.vedette.store.config.ServerConfig;

/** The configuration, log, clock and identity of one running server. */
public final class Instance {

    /** The configuration from the file, the command line and CONFIG SET. */
    public final ServerConfig config;

    public final Settings settings;
    public final System.Logger log;
    public final ServerClock clock;
    /** The random 40-character hexadecimal ID of this server run (INFO run_id). */
    public final String runId;

    public Instance(ServerConfig config, System.Logger log, ServerClock clock, String runId) {
        this.config = config;
        this.settings = new Settings(config);
        this.log = log;
        this.clock = clock;
        this.runId = runId;
    }
}

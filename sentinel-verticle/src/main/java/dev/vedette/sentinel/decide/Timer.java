package dev.vedette.sentinel.decide;

/** The timers of SENTINEL DEBUG, in the order of its reply, with their defaults in milliseconds. */
public enum Timer {
    /** The INFO interval in normal operation. */
    INFO_PERIOD(10_000),
    /** The maximum PING interval. */
    PING_PERIOD(1000),
    /** The is-master-down-by-addr interval. */
    ASK_PERIOD(1000),
    /** The hello interval. */
    PUBLISH_PERIOD(2000),
    /** The down-after-milliseconds of a new master. */
    DEFAULT_DOWN_AFTER(30_000),
    /** The failover-timeout of a new master. */
    DEFAULT_FAILOVER_TIMEOUT(180_000),
    /** A longer process pause triggers TILT mode. */
    TILT_TRIGGER(2000),
    /** How long TILT mode lasts; 30 s in Redis, see {@link Tilt}. */
    TILT_PERIOD(1000),
    /** How long a replica may take to report the new master's address. */
    SLAVE_RECONF_TIMEOUT(10_000),
    /** The minimum age at which an unresponsive connection is closed. */
    MIN_LINK_RECONNECT_PERIOD(15_000),
    /** How long a candidate waits for votes. */
    ELECTION_TIMEOUT(10_000),
    /** A script that runs longer is killed. */
    SCRIPT_MAX_RUNTIME(60_000),
    /** The delay before the first retry of a script. */
    SCRIPT_RETRY_DELAY(30_000);

    final long defaultMs;

    Timer(long defaultMs) {
        this.defaultMs = defaultMs;
    }

    /** Returns the timer's name in SENTINEL DEBUG. */
    public String parameter() {
        return name().replace('_', '-');
    }
}

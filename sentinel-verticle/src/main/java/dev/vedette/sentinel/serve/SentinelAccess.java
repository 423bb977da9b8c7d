package dev.vedette.sentinel.serve;

import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.State;
import dev.vedette.sentinel.quorum.QuorumGroups;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The interface through which the RESP server reads and changes the running sentinel. */
public interface SentinelAccess {

    /** Returns the current state of the state machine. */
    State state();

    /** Returns the findings about permissions and logins, as values of INFO fields. */
    List<String> failoverRisks();

    HostProcess host();

    /** Returns the current timers and announce options. */
    Rules rules();

    /** Returns the monotonic time in milliseconds that the timestamps in {@link #state()} use. */
    long nowMs();

    /** Returns the configuration. Only its loglevel changes after startup. */
    SentinelConfig config();

    /** Returns the current sentinel-wide settings. Their list of masters is from startup and is not updated. */
    SentinelSettings settings();

    /** Replaces the timers (SENTINEL DEBUG). */
    void use(Rules rules);

    /** Replaces the sentinel-wide settings (SENTINEL CONFIG SET). The next config rewrite saves them. */
    void use(SentinelSettings settings);

    /** Changes loglevel (SENTINEL CONFIG SET). The next config rewrite saves it. */
    void setLogLevel(String level);

    /** Submits an event that needs no reply. */
    void submit(Function<Moment, Event> event);

    /** Creates a request's event from its time and request ID. */
    @FunctionalInterface
    interface Request {
        Event at(Moment at, long requestId);
    }

    /**
     * Submits a request. {@code outcome} receives exactly one {@link Effect.Reply} or {@link Effect.AnswerMasterDown},
     * after the resulting state is fsynced. If the save fails, it receives an error or a reply without a vote.
     */
    void ask(Request request, Consumer<Effect> outcome);

    /** Resolves a host. The result is empty if the name cannot be resolved or {@code resolve-hostnames} is off. */
    Future<Optional<Address>> locate(String host, int port);

    /** Processes a hello that another sentinel sent with PUBLISH. */
    void helloPublished(String text);

    /** Returns the cached text of a data node's last INFO reply. */
    Optional<String> cachedInfo(LinkId.ToNode node);

    /** Returns the number of commands on the link that await a reply. */
    int pendingCommands(LinkId link);

    /** Returns the Raft groups of the masters in quorum mode. */
    QuorumGroups quorum();

    /** Returns the running and waiting scripts. */
    List<Script> scripts();

    /** Returns true if the file is executable. A relative path is resolved against {@code dir}. */
    boolean isExecutable(String path);

    /** Requests process exit with this status. */
    void exit(int status);

    /**
     * A running or waiting script.
     *
     * @param argv the path and arguments
     * @param running true if the script is running
     * @param pid the process ID; 0 if the script is not running
     * @param millis the run time so far, or the delay until the next attempt
     * @param attempts how many times the script has been started
     */
    record Script(List<String> argv, boolean running, long pid, long millis, int attempts) {}
}

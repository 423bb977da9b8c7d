package dev.vedette.sentinel.serve;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.sentinel.serve.SentinelCommand.command;

import dev.vedette.commands.ReplyValues;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.MonitoredServer;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.decide.State;
import dev.vedette.syntax.Glob;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements the SENTINEL subcommands. */
final class SentinelFamily {

    private static final String NOT_AN_INTEGER = "value is not an integer or out of range";

    /** The time to read the hellos that have arrived during a process pause. */
    private static final long CATCH_UP_MS = 250;

    private static final long RESUMING_MS = 1000;

    private final Vertx vertx;
    private final SentinelAccess access;
    private final SentinelSet settingsOfMasters;
    private final SentinelConfigCommands settingsOfAll;
    private final QuorumCommands quorum;

    SentinelFamily(Vertx vertx, SentinelAccess access) {
        this.vertx = vertx;
        this.access = access;
        this.settingsOfMasters = new SentinelSet(access);
        this.settingsOfAll = new SentinelConfigCommands(access);
        this.quorum = new QuorumCommands(access);
    }

    List<SentinelCommand> commands() {
        return List.of(command("sentinel", "Inspects and manages the monitored masters.")
                .since("2.8.4")
                .group("sentinel")
                .arity(-2)
                .flags(ADMIN)
                .sub(
                        about("ckquorum", "Checks whether enough sentinels are up for a failover.", 3)
                                .runs(call -> ofMaster(call, master -> checkQuorum(call, master))),
                        about("config", "Gets or sets sentinel-wide options.", -3)
                                .runs(settingsOfAll::config),
                        about("debug", "Gets or sets internal timers.", -2).runs(settingsOfAll::debug),
                        about("failover", "Starts a planned failover.", -3).runs(new FailoverCommand(access)::run),
                        about("flushconfig", "Rewrites the configuration file.", 2)
                                .runs(call -> StateMachineRequests.ask(access, call, Event.FlushConfig::new)),
                        about("get-master-addr-by-name", "Returns the address of a master.", 3)
                                .runs(whenCurrent(this::masterAddress)),
                        about("get-primary-addr-by-name", "Returns the address of a master.", 3)
                                .since("8.0.0")
                                .runs(whenCurrent(this::masterAddress)),
                        help(),
                        about("info-cache", "Shows the last INFO of each data node.", -3)
                                .runs(this::infoCache),
                        about(
                                        "is-master-down-by-addr",
                                        "Reports whether a master is down, and optionally votes for a leader.",
                                        6)
                                .runs(this::isMasterDown),
                        about(
                                        "is-primary-down-by-addr",
                                        "Reports whether a master is down, and optionally votes for a leader.",
                                        6)
                                .since("8.0.0")
                                .runs(this::isMasterDown),
                        about("master", "Describes a master.", 3).runs(whenCurrent(this::master)),
                        about("masters", "Describes all masters.", 2).runs(whenCurrent(this::masters)),
                        about("monitor", "Starts monitoring a master.", 6).runs(this::monitor),
                        about("myid", "Returns the run ID of this sentinel.", 2)
                                .runs(call -> call.answer(
                                        ReplyValues.text(access.state().myId()))),
                        about("node", "Changes the members, users or settings of a group of nodes.", -3)
                                .runs(call -> access.host()
                                        .run(call.words().subList(2, call.size()))
                                        .otherwise(failure -> ReplyValues.error(String.valueOf(failure.getMessage())
                                                .replaceAll("[\r\n]", " ")))
                                        .onSuccess(call::answer)),
                        about("pending-scripts", "Lists running and queued scripts.", 2)
                                .runs(this::pendingScripts),
                        about("primaries", "Describes all masters.", 2)
                                .since("8.0.0")
                                .runs(whenCurrent(this::masters)),
                        about("primary", "Describes a master.", 3)
                                .since("8.0.0")
                                .runs(whenCurrent(this::master)),
                        about("quorum", "Inspects or repairs the voters of a master in quorum mode.", -4)
                                .runs(quorum::quorum),
                        about("remove", "Stops monitoring a master.", 3)
                                .runs(call -> StateMachineRequests.ask(
                                        access, call, (at, id) -> new Event.Remove(at, id, call.word(2)))),
                        about("replicas", "Describes the replicas of a master.", 3)
                                .runs(call -> ofMaster(call, master -> replicas(call, master))),
                        about("reset", "Clears the known replicas and sentinels of matching masters.", 3)
                                .runs(this::reset),
                        about("sentinels", "Describes the other sentinels of a master.", 3)
                                .runs(call -> ofMaster(call, master -> sentinels(call, master))),
                        about("set", "Changes settings of a master.", -5)
                                .runs(call -> ofMaster(call, master -> settingsOfMasters.set(call))),
                        about("simulate-failure", "Crashes at a chosen point of the next failover.", -3)
                                .runs(this::simulateFailure),
                        about("slaves", "Describes the replicas of a master.", 3)
                                .runs(call -> ofMaster(call, master -> replicas(call, master))),
                        about("voter", "Carries a message between the sentinels of a master in quorum mode.", 4)
                                .runs(quorum::voter)));
    }

    private static SentinelCommand about(String name, String summary, int arity) {
        return command(name, summary)
                .since("2.8.4")
                .group("sentinel")
                .arity(arity)
                .flags(ADMIN);
    }

    private void ofMaster(SentinelCall call, Consumer<Master> then) {
        @Nullable Master master = access.state().masters().get(call.word(2));
        if (master == null) {
            call.answer(ReplyValues.error("No such master with that name"));
        } else {
            then.accept(master);
        }
    }

    // ------------------------------------------------------------------ queries

    /**
     * Delays a query for the master right after a process pause. It would otherwise overtake the news of a failover, and send the client back
     * to the former master. Some clients, such as kombu, do not survive that second disconnection.
     */
    private Consumer<SentinelCall> whenCurrent(Consumer<SentinelCall> query) {
        return call -> {
            if (access.state().wasPausedWithin(RESUMING_MS, access.rules(), access.nowMs())) {
                vertx.setTimer(CATCH_UP_MS, _ -> query.accept(call));
            } else {
                query.accept(call);
            }
        };
    }

    private void master(SentinelCall call) {
        ofMaster(call, master -> call.answer(new InstanceReplies(access).master(master)));
    }

    private void masters(SentinelCall call) {
        List<Reply> all = new ArrayList<>();
        InstanceReplies replies = new InstanceReplies(access);
        access.state().masters().forEach(master -> all.add(replies.master(master)));
        call.answer(new Reply.Array(all));
    }

    private void replicas(SentinelCall call, Master master) {
        List<Reply> all = new ArrayList<>();
        InstanceReplies replies = new InstanceReplies(access);
        for (Replica replica : master.asAnnounced().replicas()) {
            if (replica.reported().announced()) {
                all.add(replies.replica(master, replica));
            }
        }
        call.answer(new Reply.Array(all));
    }

    private void sentinels(SentinelCall call, Master master) {
        List<Reply> all = new ArrayList<>();
        InstanceReplies replies = new InstanceReplies(access);
        master.sentinels().forEach(sentinel -> all.add(replies.sentinel(master, sentinel)));
        call.answer(new Reply.Array(all));
    }

    private void masterAddress(SentinelCall call) {
        @Nullable Master master = access.state().masters().get(call.word(2));
        if (master == null) {
            call.answer(ReplyValues.NULL_LIST);
            return;
        }
        Address address = master.currentAddress();
        call.answer(ReplyValues.texts(List.of(address.shown(access.rules()), String.valueOf(address.port()))));
    }

    private void checkQuorum(SentinelCall call, Master master) {
        Quorum quorum = Quorum.of(access.state(), master);
        call.answer(quorum.reached() ? new Reply.Simple(quorum.message()) : new Reply.Error(quorum.message()));
    }

    private void infoCache(SentinelCall call) {
        Map<String, Master> wanted = new LinkedHashMap<>();
        for (String name : call.words().subList(2, call.size())) {
            @Nullable Master master = access.state().masters().get(name);
            if (master != null) {
                wanted.put(name, master);
            }
        }
        List<Reply> all = new ArrayList<>();
        wanted.forEach((name, master) -> {
            List<Reply> nodes = new ArrayList<>();
            nodes.add(cached(name, master.asAnnounced().node()));
            master.asAnnounced().replicas().forEach(replica -> nodes.add(cached(name, replica.node())));
            all.add(ReplyValues.text(name));
            all.add(new Reply.Array(nodes));
        });
        call.answer(new Reply.Array(all));
    }

    private Reply cached(String master, MonitoredServer server) {
        Optional<String> info = access.cachedInfo(new LinkId.ToNode(master, server.address()));
        return Reply.Array.of(
                new Reply.Int(server.infoMs() == Moment.NEVER ? 0 : access.nowMs() - server.infoMs()),
                info.<Reply>map(Reply.Bulk::of).orElse(ReplyValues.NULL));
    }

    private void pendingScripts(SentinelCall call) {
        List<Reply> all = new ArrayList<>();
        for (SentinelAccess.Script script : access.scripts()) {
            all.add(new ReplyValues.Fields()
                    .put("argv", ReplyValues.texts(script.argv()))
                    .put("flags", script.running() ? "running" : "scheduled")
                    .put("pid", script.pid())
                    .put(script.running() ? "run-time" : "run-delay", script.millis())
                    .put("retry-num", script.attempts())
                    .build());
        }
        call.answer(new Reply.Array(all));
    }

    // ------------------------------------------------------------------ commands that change state

    private void isMasterDown(SentinelCall call) {
        Optional<Long> port = SentinelArguments.integer(call.word(3));
        Optional<Long> epoch = SentinelArguments.integer(call.word(4));
        if (port.isEmpty() || epoch.isEmpty()) {
            call.answer(ReplyValues.error(NOT_AN_INTEGER));
            return;
        }
        String candidate = call.word(5);
        locate(call.word(2), port.get(), found -> {
            if (found.isEmpty()) {
                call.answer(Reply.Array.of(new Reply.Int(0), ReplyValues.text("*"), new Reply.Int(0)));
            } else {
                StateMachineRequests.ask(
                        access,
                        call,
                        (at, id) -> new Event.MasterDownAsked(
                                at, id, found.get(), epoch.get(), candidate.equals("*") ? null : candidate));
            }
        });
    }

    private void locate(String host, long port, Consumer<Optional<Address>> then) {
        if (port < 0 || port > 65535) {
            then.accept(Optional.empty());
            return;
        }
        access.locate(host, (int) port)
                .onComplete(located -> then.accept(located.succeeded() ? located.result() : Optional.empty()));
    }

    private void monitor(SentinelCall call) {
        Optional<Long> quorum = SentinelArguments.integer(call.word(5));
        Optional<Long> port = SentinelArguments.integer(call.word(4));
        if (quorum.isEmpty()) {
            call.answer(ReplyValues.error("Invalid quorum"));
        } else if (port.isEmpty()) {
            call.answer(ReplyValues.error("Invalid port"));
        } else if (quorum.get() <= 0) {
            call.answer(ReplyValues.error("Quorum must be 1 or greater."));
        } else if (SentinelArguments.hasControlCharacters(call.word(2))) {
            call.answer(SentinelArguments.controlCharactersIn("Master name"));
        } else {
            boolean validPort = port.get() >= 0 && port.get() <= 65535;
            int quorumCount = (int) Math.min(quorum.get(), Integer.MAX_VALUE);
            locate(call.word(3), validPort ? port.get() : 0, found -> {
                if (found.isEmpty()) {
                    call.answer(ReplyValues.error("Invalid IP address or hostname specified"));
                } else if (!validPort) {
                    call.answer(ReplyValues.error("Invalid port number."));
                } else {
                    StateMachineRequests.ask(
                            access,
                            call,
                            (at, id) -> new Event.Monitor(at, id, call.word(2), found.get(), quorumCount));
                }
            });
        }
    }

    private void reset(SentinelCall call) {
        List<String> names = new ArrayList<>();
        for (Master master : access.state().masters()) {
            if (Glob.matches(call.word(2), master.name(), false)) {
                names.add(master.name());
            }
        }
        StateMachineRequests.ask(access, call, (at, id) -> new Event.Reset(at, id, names));
    }

    private void simulateFailure(SentinelCall call) {
        Set<State.SimulatedFailure> failures = EnumSet.noneOf(State.SimulatedFailure.class);
        for (String word : call.words().subList(2, call.size())) {
            switch (word.toLowerCase(Locale.ROOT)) {
                case "crash-after-election" -> failures.add(State.SimulatedFailure.CRASH_AFTER_ELECTION);
                case "crash-after-promotion" -> failures.add(State.SimulatedFailure.CRASH_AFTER_PROMOTION);
                case "help" -> {
                    call.answer(ReplyValues.texts(List.of("crash-after-election", "crash-after-promotion")));
                    return;
                }
                default -> {
                    call.answer(ReplyValues.error("Unknown failure simulation specified"));
                    return;
                }
            }
        }
        StateMachineRequests.ask(access, call, (at, id) -> new Event.SimulateFailure(at, id, failures));
    }

    private static SentinelCommand help() {
        return SentinelCommand.help(
                        "sentinel",
                        "6.2.0",
                        "CKQUORUM <master-name>",
                        "    Check whether enough sentinels are up to reach the quorum and authorize a failover.",
                        "CONFIG SET <param> <value> [<param> <value> ...]",
                        "    Set sentinel-wide options.",
                        "CONFIG GET <param> [<param> ...]",
                        "    Show sentinel-wide options.",
                        "DEBUG [<param> <value> ...]",
                        "    Show all timers in milliseconds, or change some.",
                        "FAILOVER <master-name> [TO <host> <port> [TO ...]] [COORDINATED]",
                        "    Force a failover, to the best of the named replicas if there are any.",
                        "    With COORDINATED, a majority of sentinels and the master must take part.",
                        "FLUSHCONFIG",
                        "    Rewrite the configuration file with the current state.",
                        "GET-MASTER-ADDR-BY-NAME <master-name>",
                        "    Return the IP and port of a master.",
                        "INFO-CACHE <master-name> [<master-name> ...]",
                        "    Show the last INFO of masters and their replicas.",
                        "IS-MASTER-DOWN-BY-ADDR <ip> <port> <current-epoch> <runid>",
                        "    Report whether this sentinel sees the master as down, and vote if a run ID is given.",
                        "MASTER <master-name>",
                        "    Describe a master.",
                        "MASTERS",
                        "    Describe all masters.",
                        "MONITOR <name> <ip> <port> <quorum>",
                        "    Start monitoring a master.",
                        "MYID",
                        "    Return the run ID of this sentinel.",
                        "NODE <action> [<arg> ...]",
                        "    Change the members, users or settings of a group of nodes. Used by 'vedette group'.",
                        "PENDING-SCRIPTS",
                        "    List running and queued scripts.",
                        "PRIMARY, PRIMARIES, GET-PRIMARY-ADDR-BY-NAME, IS-PRIMARY-DOWN-BY-ADDR",
                        "    The same as the subcommands that are spelled with MASTER.",
                        "QUORUM STATUS <master-name>",
                        "    Describe the voters and the in-sync set of a master in quorum mode.",
                        "QUORUM FORGET <master-name> <host> <port>",
                        "    Remove a stopped server from the map, or a stopped sentinel from the voters.",
                        "QUORUM RECOVER-VOTERS <master-name> [FORCE]",
                        "    Replace voters whose majority is lost, starting from the newest map on the servers.",
                        "QUORUM RECOVER-SHARD <master-name> [<host> <port>] [FORCE] [DRYRUN]",
                        "    Promote a server when no in-sync copy is left. Confirmed writes may be lost. DRYRUN only ranks the copies.",
                        "QUORUM RAISE-FEATURE-LEVEL <master-name>",
                        "    Finish an upgrade by enabling the newest rules. Older versions can then no longer join.",
                        "REMOVE <master-name>",
                        "    Stop monitoring a master.",
                        "REPLICAS <master-name>",
                        "    Describe the replicas of a master.",
                        "RESET <pattern>",
                        "    Clear the known replicas and sentinels of masters whose names match.",
                        "SENTINELS <master-name>",
                        "    Describe the other sentinels of a master.",
                        "SET <master-name> <option> <value> [<option> <value> ...]",
                        "    Change settings of a master.",
                        "SIMULATE-FAILURE [CRASH-AFTER-ELECTION] [CRASH-AFTER-PROMOTION] [HELP]",
                        "    Crash at a chosen point of the next failover.",
                        "VOTER <topic> <message>",
                        "    Carry a message between sentinels in quorum mode. For internal use.")
                .group("sentinel");
    }
}

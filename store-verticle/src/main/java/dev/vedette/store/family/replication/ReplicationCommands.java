package dev.vedette.store.family.replication;

import static dev.vedette.commands.AclCategory.ADMIN;
import static dev.vedette.commands.AclCategory.CONNECTION;
import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_ASYNC_LOADING;
import static dev.vedette.commands.CommandFlag.NO_MULTI;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.acl.User;
import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore.FailoverPrepared;
import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.AccessControl;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.DatasetFeatures;
import dev.vedette.store.replication.role.AckWait;
import dev.vedette.store.replication.role.AckWait.Goal;
import dev.vedette.store.replication.role.CommittedReaders;
import dev.vedette.store.replication.role.PlannedFailover;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.replication.role.TailWait;
import dev.vedette.store.state.change.ReplicationState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.ReplicaDetails;
import dev.vedette.store.state.session.Session;
import dev.vedette.wire.rdb.ReplicaProfile;
import dev.vedette.wire.rdb.ServerVersion;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Replication commands: REPLICAOF, ROLE, WAIT, WAITAOF, PSYNC, SYNC, REPLCONF and FAILOVER. */
public final class ReplicationCommands {

    private static final String GROUP = "server";

    private final System.Logger log;
    private final ServerConfig config;
    private final Dataset dataset;
    private final Roles roles;
    private final ServerClock clock;
    private final PlannedFailover failover;
    private final ReplicationOutbox outbox;
    private final AccessControl access;
    private final ControlAgent control;
    private final CatchUpCommands catchUp;
    private final CommittedReaders readers;

    public ReplicationCommands(
            Instance instance,
            Dataset dataset,
            Roles roles,
            PlannedFailover failover,
            ReplicationOutbox outbox,
            AccessControl access,
            ControlAgent control,
            CatchUpCommands catchUp,
            CommittedReaders readers) {
        this.readers = readers;
        this.catchUp = catchUp;
        this.control = control;
        this.log = instance.log;
        this.config = instance.config;
        this.dataset = dataset;
        this.access = access;
        this.roles = roles;
        this.clock = instance.clock;
        this.failover = failover;
        this.outbox = outbox;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(
                command("replicaof", "Makes the server a replica of a master, or a master with NO ONE.")
                        .since("5.0.0")
                        .group(GROUP)
                        .arity(3)
                        .flags(CommandFlag.ADMIN, NOSCRIPT, STALE, NO_ASYNC_LOADING)
                        .runs(this::replicaOf),
                command("slaveof", "Former name of REPLICAOF.")
                        .group(GROUP)
                        .arity(3)
                        .flags(CommandFlag.ADMIN, NOSCRIPT, STALE, NO_ASYNC_LOADING)
                        .runs(this::replicaOf),
                command("role", "Returns the replication role, with the server's master or replicas.")
                        .since("2.8.12")
                        .group(GROUP)
                        .arity(1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST)
                        .acl(ADMIN, DANGEROUS)
                        .runs(this::role),
                command("wait", "Waits until replicas have acknowledged this client's writes.")
                        .since("3.0.0")
                        .group("generic")
                        .arity(3)
                        .flags(CommandFlag.BLOCKING)
                        .acl(CONNECTION)
                        .tips("request_policy:all_shards", "response_policy:agg_min")
                        .runs(this::await),
                command("waitaof", "Waits until this client's writes are fsynced to the local or replicas' AOF.")
                        .since("7.2.0")
                        .group("generic")
                        .arity(4)
                        .flags(CommandFlag.BLOCKING)
                        .acl(CONNECTION)
                        .tips("request_policy:all_shards", "response_policy:agg_min")
                        .runs(this::awaitSaved),
                command("psync", "Requests the replication stream from an offset. Sent by replicas.")
                        .since("2.8.0")
                        .group(GROUP)
                        .complexity("")
                        .arity(-3)
                        .flags(CommandFlag.ADMIN, NOSCRIPT, NO_ASYNC_LOADING, NO_MULTI, CommandFlag.TAKES_SOCKET)
                        .runs(this::psync),
                command("sync", "Requests a snapshot followed by the replication stream. Sent by legacy replicas.")
                        .group(GROUP)
                        .complexity("")
                        .arity(1)
                        .flags(CommandFlag.ADMIN, NOSCRIPT, NO_ASYNC_LOADING, NO_MULTI, CommandFlag.TAKES_SOCKET)
                        .runs(call -> sync(call, true, "?", -1)),
                command("replconf", "Reports a replica's address, capabilities and offset. Sent by replicas.")
                        .since("3.0.0")
                        .group(GROUP)
                        .arity(-1)
                        .flags(CommandFlag.ADMIN, NOSCRIPT, LOADING, STALE, ALLOW_BUSY)
                        .runs(this::replconf),
                command("failover", "Swaps roles with a replica after it has caught up with all writes.")
                        .since("6.2.0")
                        .group(GROUP)
                        .arity(-1)
                        .flags(CommandFlag.ADMIN, NOSCRIPT, STALE)
                        .runs(new FailoverCommand(config, dataset, failover)::run));
    }

    // ------------------------------------------------------------------ roles

    private void replicaOf(Call call) {
        if (dataset.control.isManaged()) {
            call.fail(
                    config.getBool("cluster-enabled")
                            ? "ERR REPLICAOF not allowed in cluster mode."
                            : "ERR REPLICAOF is not allowed in quorum mode. Use SENTINEL FAILOVER, or FAILOVER on the master.");
            return;
        }
        if (failover.isInProgress()) {
            call.fail("ERR REPLICAOF not allowed while failing over.");
            return;
        }
        ReplicationState state = dataset.replication;
        if (call.args().is(1, "no") && call.args().is(2, "one")) {
            if (state.isReplica()) {
                roles.lead();
                control.refresh();
                log.log(Level.INFO, "MASTER MODE enabled (user request from '" + describe(call.session()) + "')");
            }
            call.out().ok();
            return;
        }
        if (call.session().kind() == Session.Kind.REPLICA) {
            call.fail("ERR Command is not valid when client is a replica.");
            return;
        }
        if (call.args().is(2, "catchup")) {
            catchUp.catchUp(call);
            return;
        }
        if (call.args().is(2, "accept")) {
            acceptMaster(call);
            return;
        }
        if (call.args().is(2, "refuse")) {
            refuseSync(call);
            return;
        }
        long port = call.integerArg(2, 0, 65535, "ERR Invalid master port");
        if (call.failed()) {
            return;
        }
        String host = call.args().text(1);
        if (state.isReplica()
                && state.stoppedReason() == null
                && host.equalsIgnoreCase(state.masterHost())
                && state.masterPort() == port) {
            log.log(Level.INFO, "Ignoring REPLICAOF: this server is already a replica of that master.");
            outbox.tell(new ToReplication.AskMasterNow(state.term()));
            call.out().simple("OK Already connected to specified master");
            return;
        }
        roles.followOnRequest(host, (int) port, call.session());
        control.refresh();
        log.log(
                Level.INFO,
                "REPLICAOF " + host + ":" + port + " enabled (user request from '" + describe(call.session()) + "')");
        call.out().ok();
    }

    private static String describe(Session session) {
        return "id=" + session.id() + " addr=" + session.connection().remoteAddress() + " name="
                + session.options.name();
    }

    private void role(Call call) {
        roles.checkMasterLink();
        ReplicationState state = dataset.replication;
        Replies out = call.out();
        if (!state.isReplica()) {
            out.array(3);
            out.bulk("master");
            out.integer(dataset.changes.offset());
            int mark = out.open();
            int online = 0;
            for (ReplicaProgress replica : state.replicas().values()) {
                if (replica.status() == ReplicaStatus.ONLINE) {
                    out.array(3);
                    out.bulk(replica.host());
                    out.bulkInteger(replica.port());
                    out.bulkInteger(replica.ackOffset());
                    online++;
                }
            }
            out.closeArray(mark, online);
            return;
        }
        out.array(5);
        out.bulk("slave");
        out.bulk(String.valueOf(state.masterHost()));
        out.integer(state.masterPort());
        out.bulk(state.link().state().name().toLowerCase(Locale.ROOT));
        out.integer(state.isLinkUp() ? dataset.changes.offset() : -1);
    }

    // ------------------------------------------------------------------ waiting for replicas

    private void await(Call call) {
        if (call.onReplica()) {
            call.fail(
                    "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica"
                            + " is configured to be writable (which is not the default) writes to replicas are just local and"
                            + " are not propagated.");
            return;
        }
        long wanted = call.integerArg(1);
        if (call.failed()) {
            return;
        }
        long deadline = deadline(call, 2);
        if (call.failed()) {
            return;
        }
        AckWait.begin(call, dataset, Goal.APPLIED_BY_REPLICAS, wanted, deadline);
    }

    /** Parses a timeout in milliseconds and returns the deadline as Unix time. A timeout of 0 gives Long.MAX_VALUE. */
    private static long deadline(Call call, int argument) {
        long timeoutMillis = call.timeoutMillisArg(argument);
        return timeoutMillis == 0 ? Long.MAX_VALUE : call.wallMillis() + timeoutMillis;
    }

    private void awaitSaved(Call call) {
        long own = call.integerArg(1, 0, 1, "ERR value is out of range, must be between 0 and 1");
        if (call.failed()) {
            return;
        }
        long replicas = call.integerArg(2, 0, Long.MAX_VALUE, "ERR value is out of range, must be positive");
        if (call.failed()) {
            return;
        }
        long deadline = deadline(call, 3);
        if (call.failed()) {
            return;
        }
        if (call.onReplica()) {
            call.fail("ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are"
                    + " just local and are not propagated.");
            return;
        }
        if (own > 0 && !dataset.appendOnly.isEnabled()) {
            call.fail(AckWait.NO_FILE);
            return;
        }
        Goal goal = own > 0 ? Goal.FSYNCED_LOCALLY_AND_BY_REPLICAS : Goal.FSYNCED_BY_REPLICAS;
        AckWait.begin(call, dataset, goal, replicas, deadline);
    }

    // ------------------------------------------------------------------ commands from replicas

    private void psync(Call call) {
        if (call.session().kind() == Session.Kind.REPLICA) {
            return; // already a replica: ignore the repeated request
        }
        long offset = call.integerArg(2);
        if (call.failed()) {
            log.log(
                    Level.WARNING,
                    "Replica " + host(call.session()) + ":" + port(call.session())
                            + " asks for synchronization but with a wrong offset");
            return;
        }
        String replid = call.args().text(1);
        if (call.argc() > 3 && call.args().is(3, "failover") && !promoteForFailover(call, replid)) {
            return;
        }
        sync(call, false, replid, offset);
    }

    private static String port(Session replica) {
        int port = replica.replica.listeningPort();
        return port == 0 ? "<unknown-replica-port>" : Integer.toString(port);
    }

    private boolean promoteForFailover(Call call, String replid) {
        ReplicationState state = dataset.replication;
        // A master probes its successor by provoking one of the errors that have this suffix.
        String readiness = dataset.extensions.indexLoad.isInProgress() ? FailoverPrepared.LOADING_INDEXES : "";
        if (dataset.control.isManaged()) {
            call.fail("ERR PSYNC FAILOVER is not allowed, because this server's role comes from the map." + readiness);
            return false;
        }
        if (!state.isReplica()) {
            call.fail("ERR PSYNC FAILOVER can't be sent to a master.");
            return false;
        }
        if (!replid.equalsIgnoreCase(state.replid())) {
            call.fail("ERR PSYNC FAILOVER replid must match my replid." + readiness);
            return false;
        }
        log.log(Level.WARNING, "Failover request received for replid " + replid + ".");
        // After this age of the connection, the sender may have given up and be the master again.
        long maxAgeMillis = call.argc() > 5 && call.args().is(4, "maxage") ? call.integerArg(5) : Long.MAX_VALUE;
        if (call.failed()) {
            return false;
        }
        if (clock.tick() - call.session().createdMillis > maxAgeMillis) {
            call.fail("ERR PSYNC FAILOVER has arrived too late.");
            return false;
        }
        roles.lead();
        log.log(Level.INFO, "MASTER MODE enabled (failover request from '" + describe(call.session()) + "')");
        return true;
    }

    /** REPLICAOF replid ACCEPT: allows the full sync from a master that has restarted empty. */
    private void acceptMaster(Call call) {
        if (!roles.emptyMaster.accept(call.args().text(1))) {
            call.fail("ERR This server refuses no full sync from a master with that replication ID");
            return;
        }
        log.log(Level.WARNING, "Accepting the emptied master (user request from '" + describe(call.session()) + "')");
        if (dataset.replication.isReplica()) {
            outbox.tell(new ToReplication.AskMasterNow(dataset.replication.term()));
        }
        call.out().ok();
    }

    /** REPLICAOF replid REFUSE: refuses the full sync with that server, because the master of the two has restarted empty. */
    private void refuseSync(Call call) {
        if (roles.emptyMaster.refuse(call.args().text(1))) {
            call.out().ok();
        } else {
            call.fail("ERR This server cannot refuse a full sync with that replication ID");
        }
    }

    private void sync(Call call, boolean bare, String replid, long offset) {
        Session session = call.session();
        if (session.kind() == Session.Kind.REPLICA) {
            return;
        }
        if (failover.isInProgress()) {
            call.fail("NOMASTERLINK Can't SYNC while failing over");
            return;
        }
        if (roles.emptyMaster.withholdsSync(replid)) {
            call.fail(
                    "NOMASTERLINK Can't SYNC: this master has restarted empty, and the sentinels can promote the replica");
            return;
        }
        String fenced = control.links().refusal(session.replica.identity());
        if (fenced != null) {
            call.fail("NOMASTERLINK " + fenced);
            return;
        }
        if (call.onReplica() && session.replica.isCommittedOnly()) {
            call.fail("NOMASTERLINK Only a master knows which changes are committed");
            return;
        }
        if (call.onReplica() && !dataset.replication.isLinkUp()) {
            call.fail("NOMASTERLINK Can't SYNC while not connected with my master");
            return;
        }
        if (call.onReplica()
                && dataset.control.isManaged()
                && replid.equals(dataset.replication.replid())
                && offset > dataset.changes.offset() + 1) {
            // The sender has received the map that promotes this server first. It can resume after the promotion.
            call.fail("NOMASTERLINK Can't SYNC a replica that is ahead of this replica");
            return;
        }
        if (call.out().length() > 0 || session.connection().pendingOutputBytes() > 0) {
            call.fail("ERR SYNC and PSYNC are invalid with pending output");
            return;
        }
        if (session.replica.contents() != SnapshotContents.ALL && !session.replica.eof()) {
            call.fail("ERR Filtered replica requires EOF capability");
            return;
        }
        handOver(call, bare, replid, offset);
    }

    /** Hands the socket of a client that requested a sync to the replication verticle. */
    private void handOver(Call call, boolean bareSync, String replid, long offset) {
        Session session = call.session();
        var handed = session.connection().handOver();
        if (handed == null) {
            return;
        }
        session.becomeReplica();
        ReplicaDetails details = session.replica;
        if (details.isReader()) {
            dataset.replication.addReader(session.id());
        }
        SnapshotContents contents = details.contents();
        ReplicaProfile profile = new ReplicaProfile(
                details.version(),
                Objects.requireNonNull(ServerVersion.parse(config.getString("repl-assumed-replica-version"))),
                DatasetFeatures.of(
                        contents,
                        dataset.keyspace,
                        dataset.persistence.functionLibraries,
                        dataset.persistence.definitions.current(),
                        call.nowMillis()));
        outbox.tell(new ToReplication.ReplicaLink(
                session.id(),
                handed.socket(),
                handed.unread(),
                host(session),
                details.listeningPort(),
                details.eof(),
                details.psync2(),
                bareSync,
                replid,
                offset,
                details.rdbOnly(),
                contents,
                profile,
                details.identity() != null,
                !bareSync
                        && !dataset.control.isManaged()
                        && roles.emptyMaster.mayHoldLostData(session.userName(), replid),
                details.isCommittedOnly()));
        if (details.isCommittedOnly()) {
            readers.add(session);
        }
    }

    /** Returns the replica's announced IP address, or its remote address if it announced none. */
    private static String host(Session session) {
        String announced = session.replica.announcedIp();
        String remote = session.connection().remoteAddress();
        return announced != null && !announced.isEmpty()
                ? announced
                : HostPort.parse(remote).host();
    }

    private void replconf(Call call) {
        if (call.argc() % 2 == 0) {
            call.fail(Errors.SYNTAX);
            return;
        }
        if (call.argc() == 5 && call.args().is(1, "tail") && call.args().is(3, "from")) {
            tail(call);
            return;
        }
        if (call.argc() == 3 && call.args().is(1, "position")) {
            catchUp.position(call);
            return;
        }
        if (call.argc() >= 7 && call.argc() % 2 == 1 && call.args().is(1, "quorum")) {
            identify(call);
            return;
        }
        ReplicaDetails details = call.session().replica;
        for (int i = 1; i < call.argc(); i += 2) {
            if (call.args().is(i, "ack")) {
                return; // the client is not a replica yet; ACK never gets a reply
            } else if (call.args().is(i, ReplicaProfile.STANDBY_OPTION) && details.isCommittedOnly()) {
                readers.standbyReported(
                        call.session(),
                        call.args().isInteger(i + 1) ? call.args().integer(i + 1) : 0);
                return;
            } else if (call.args().is(i, "getack")) {
                if (call.fromMaster()) {
                    outbox.acknowledgementWanted();
                }
                return;
            }
            String error = call.args().is(i, "listening-port") && !mayAnnouncePort(call.session())
                    ? "NOPERM A node lists only the replicas of its masteruser, or of a user who may run REPLICAOF"
                    : details.announce(call.args(), i);
            if (error != null) {
                call.fail(error);
                return;
            }
        }
        call.out().ok();
    }

    /** REPLCONF QUORUM cluster epoch node copy next-copy [START id] [MEMBER no]: identifies the copy that acknowledges on this link. */
    private void identify(Call call) {
        Args args = call.args();
        long epoch = call.integerArg(3);
        if (call.failed()) {
            return;
        }
        String startId = "";
        boolean member = true;
        for (int i = 7; i < call.argc(); i += 2) {
            if (args.is(i, "start")) {
                startId = args.text(i + 1);
            } else if (args.is(i, "member") && args.is(i + 1, "no")) {
                member = false;
            } else {
                call.fail(Errors.SYNTAX);
                return;
            }
        }
        CopyIdentity identity =
                new CopyIdentity(args.text(2), epoch, args.text(4), args.text(5), args.text(6), startId, member);
        String refusal = call.session().kind() == Session.Kind.NORMAL
                ? control.links().refusal(identity)
                : "REPLCONF QUORUM must precede PSYNC";
        if (refusal == null && !call.session().replica.confirms()) {
            // It would count REPLCONF CONFIRM as part of the stream, and every read would wait for it.
            refusal = "This replica cannot confirm reads, so it cannot join the write quorum. Upgrade it.";
        }
        if (refusal == null) {
            call.session().replica.identify(identity);
            call.out().ok();
        } else {
            call.fail("NOMASTERLINK " + refusal);
        }
    }

    /**
     * REPLCONF TAIL replid FROM offset: returns the replication stream after that offset to a master that lost its AOF
     * tail, or to a replica that is being promoted.
     */
    private void tail(Call call) {
        long offset = call.integerArg(4, 0, Long.MAX_VALUE - 1, "ERR value is out of range, must be positive");
        if (call.failed()) {
            return;
        }
        // The reply exposes all recent writes, so require the same permission as PSYNC.
        Command psync = call.commands().get("psync");
        if (psync == null || !access.permits(call.session(), psync, Args.of("PSYNC", "?", "-1"))) {
            call.fail("NOPERM REPLCONF TAIL needs the permission to run PSYNC");
        } else if (!call.mayBlock() || !call.onReplica()) {
            call.fail("ERR REPLCONF TAIL is only allowed on a replica and outside a transaction");
        } else {
            call.waitFor(new TailWait(call));
            outbox.tell(new ToReplication.TailWanted(
                    call.session().id(), call.args().text(2), offset));
            outbox.sendChanges(); // the request must not wait for the disk of a demoted master
        }
    }

    /** Sentinels and tools log in to each replica that is listed with a port, so a backup user could otherwise collect their password. */
    private boolean mayAnnouncePort(Session session) {
        User user = session.account();
        return !config.runsInNode()
                || user == null
                || user.name().equals(config.getString("masteruser"))
                || user.mayReconfigure(session.database());
    }
}

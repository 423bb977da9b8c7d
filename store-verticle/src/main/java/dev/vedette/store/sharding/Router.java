package dev.vedette.store.sharding;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Routing;
import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Transaction;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotMark;
import dev.vedette.wire.resp.HashSlot;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Routes commands as Redis Cluster does. The checks run in Redis's order, because a client sees only the first error. */
final class Router implements Routing {

    private static final String CROSS_SLOT = "CROSSSLOT Keys in request don't hash to the same slot";
    private static final String TRY_AGAIN = "TRYAGAIN Multiple keys request during rehashing of slot";
    private static final String UNSERVED = "CLUSTERDOWN Hash slot not served";
    private static final String DOWN = "CLUSTERDOWN The cluster is down";
    private static final String DOWN_FOR_WRITES = "CLUSTERDOWN The cluster is down and only accepts read commands";

    private final ClusterState state;
    private final CommandTable<Command> commands;
    private final Database database;
    private final HeldSlots heldSlots;
    private final CommandKeys keys = new CommandKeys();
    private final ObjIntConsumer<Args> addSlot = this::addSlot;

    // The result of the latest call to route.
    private int slot;
    private boolean crossesSlots;
    /** Whether the routed arguments are not keys, but channels or a cursor. */
    private boolean noKeys;

    private boolean onlyChannels;

    Router(ClusterState state, CommandTable<Command> commands, Database database, HeldSlots heldSlots) {
        this.heldSlots = heldSlots;
        this.state = state;
        this.commands = commands;
        this.database = database;
    }

    @Override
    public @Nullable String refusal(Session session, Command command, Args args, long flags) {
        CommandKeys.Shape shape = keys.shape(command);
        if (shape.isSingle() && shape.first() < args.count()) {
            session.routeTo(slotOf(args, shape.first()));
            if (state.layout().isSettledHere(session.slot()) && state.isUp()) {
                return null;
            }
        }
        String refusal = route(session, command, args, flags);
        session.routeTo(slot);
        return refusal;
    }

    @Override
    public @Nullable String scriptRefusal(Session caller, Command command, Args args, boolean crossSlot) {
        String refusal = route(caller, command, args, command.flagBits());
        if (refusal != null) {
            return switch (refusal) {
                case DOWN -> "ERR Script attempted to access a key while the cluster is down";
                case DOWN_FOR_WRITES ->
                    "ERR Script attempted to execute a write command while the cluster is down and readonly";
                case CROSS_SLOT ->
                    "ERR Command '" + command.fullName()
                            + "' in script attempted to access keys that don't hash to the same slot";
                case TRY_AGAIN ->
                    "ERR Unable to execute multiple keys command '" + command.fullName()
                            + "' in script because the slot is being moved";
                default -> "ERR Script attempted to access a non local key in a cluster node";
            };
        }
        if (heldSlots.contains(slot)) {
            return "ERR Script attempted to access an undeclared key in a slot that is being migrated";
        }
        if (slot < 0 || crossSlot) {
            return null;
        }
        if (caller.slot() < 0) {
            caller.routeTo(slot);
        }
        return caller.slot() == slot ? null : "ERR Script attempted to access keys that do not hash to the same slot";
    }

    @Override
    public boolean movesKeyByKey(int hashSlot) {
        return state.layout().mark(hashSlot) != null;
    }

    /** Returns the error that ends the wait of a client that is blocked on keys of the slot, or null. */
    @Nullable
    String blockedRefusal(Session session, Command command, int waitedSlot) {
        SlotLayout layout = state.layout();
        Shard owner = layout.owner(waitedSlot);
        boolean write = command.has(CommandFlag.WRITE);
        if (!state.isUp() && (write || !state.allowsReadsWhenDown())) {
            return DOWN;
        }
        if (owner == null) {
            return UNSERVED;
        }
        boolean served = layout.isMaster()
                ? layout.owns(waitedSlot) || layout.mark(waitedSlot) != null
                : layout.owns(waitedSlot) && session.options.has(Flag.READS_FROM_REPLICA) && !write;
        return served
                ? null
                : redirect("MOVED", session, waitedSlot, layout.map().masterOf(owner));
    }

    private @Nullable String route(Session session, Command command, Args args, long flags) {
        slot = -1;
        crossesSlots = false;
        noKeys = true;
        onlyChannels = true;
        forEachKey(session, command, args, addSlot);
        if (slot < 0) {
            return null;
        }
        SlotLayout layout = state.layout();
        Shard owner = layout.owner(slot);
        if (owner == null) {
            return UNSERVED;
        }
        if (crossesSlots) {
            return CROSS_SLOT;
        }
        boolean write = CommandFlag.WRITE.isIn(flags);
        if (!state.isUp()) {
            if (onlyChannels ? !state.allowsShardMessagesWhenDown() : !state.allowsReadsWhenDown()) {
                return DOWN;
            }
            if (write) {
                return DOWN_FOR_WRITES;
            }
        }
        boolean mayServe =
                layout.isMaster() || !write && (session.options.has(Flag.READS_FROM_REPLICA) || onlyChannels);
        SlotMark mark = mayServe ? layout.mark(slot) : null;
        if (mark != null && command.has(CommandFlag.MIGRATES_KEYS)) {
            return null;
        }
        if (mayServe && layout.owns(slot)) {
            return mark == null || noKeys ? null : whileMigrating(session, command, args, layout.peer(mark));
        }
        boolean asking = session.options.isAsking() || command.has(CommandFlag.ASKING) || state.isClaimed(slot);
        if (mark != null && mark.importing() && asking && layout.isMaster()) {
            return noKeys ? null : whileImporting(session, command, args);
        }
        return redirect("MOVED", session, slot, layout.map().masterOf(owner));
    }

    private @Nullable String whileMigrating(Session session, Command command, Args args, Node target) {
        Presence found = new Presence();
        forEachKey(session, command, args, found);
        if (!found.anyMissing) {
            return null;
        }
        return found.anyPresent ? TRY_AGAIN : redirect("ASK", session, slot, target);
    }

    private @Nullable String whileImporting(Session session, Command command, Args args) {
        Presence found = new Presence();
        forEachKey(session, command, args, found);
        return found.several && found.anyMissing ? TRY_AGAIN : null;
    }

    private String redirect(String kind, Session session, int to, Node node) {
        String host = state.preferredHost(state.endpoint(node));
        return kind + " " + to + " " + (host == null ? "" : host) + ":" + state.portFor(session, node);
    }

    /** Visits the command's keys or, for EXEC, those of all queued commands. */
    private void forEachKey(Session session, Command command, Args args, ObjIntConsumer<Args> visitor) {
        Transaction transaction = session.transaction();
        if (transaction == null || !command.has(CommandFlag.RUNS_QUEUE)) {
            forEachKey(command, args, visitor);
            return;
        }
        for (Args queued : transaction.queued()) {
            Command queuedCommand = commands.resolve(queued);
            if (queuedCommand != null) {
                forEachKey(queuedCommand, queued, visitor);
            }
        }
    }

    private void forEachKey(Command command, Args args, ObjIntConsumer<Args> visitor) {
        CommandKeys.Shape shape = keys.shape(command);
        noKeys &= shape.channels() || shape.first() == CommandKeys.NONE;
        onlyChannels &= shape.channels() ? command.has(CommandFlag.PUBSUB) : shape.first() == CommandKeys.NONE;
        if (!(shape.channels() && visitor instanceof Presence)) {
            keys.forEach(command, args, visitor);
        }
    }

    private void addSlot(Args args, int arg) {
        int found = slotOf(args, arg);
        if (slot < 0) {
            slot = found;
        }
        crossesSlots |= found != slot;
    }

    private static int slotOf(Args args, int arg) {
        return HashSlot.of(args.array(arg), args.offset(arg), args.length(arg));
    }

    /** Records which of a command's keys are on this node. An expired key counts as missing, but is not removed. */
    private final class Presence implements ObjIntConsumer<Args> {

        private byte @Nullable [] first;
        private boolean several;
        private boolean anyPresent;
        private boolean anyMissing;

        @Override
        public void accept(Args args, int arg) {
            byte[] key = args.bytes(arg);
            if (first == null) {
                first = key;
            }
            several |= !Arrays.equals(first, key);
            ExpiryMode mode = database.keyspace().setExpiryMode(ExpiryMode.HIDE);
            boolean present = database.peek(key, 0, key.length) != null;
            database.keyspace().setExpiryMode(mode);
            anyPresent |= present;
            anyMissing |= !present;
        }
    }
}

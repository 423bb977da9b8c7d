package dev.vedette.store.family.scripting;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaMemory;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.Routing;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.SessionTransport;
import dev.vedette.store.state.stats.ServerStats;
import org.jspecify.annotations.Nullable;

/** Executes the commands that scripts call, in one socketless session shared by all scripts. */
final class ScriptCalls {

    private final Keyspace keyspace;
    private final ServerStats stats;
    private final CommandTable<Command> commands;
    private final Session session;
    private final NestedReply reply;
    /** Set by DEBUG SET-DISABLE-DENY-SCRIPTS: scripts may call noscript commands. */
    boolean allAllowed;

    ScriptCalls(ServerClock clock, Keyspace keyspace, ServerStats stats, CommandTable<Command> commands) {
        this.keyspace = keyspace;
        this.stats = stats;
        this.commands = commands;
        this.session = new Session(0, new NoConnection(), clock.startMillis());
        session.trust();
        this.reply = new NestedReply(session.replies());
    }

    Session session() {
        return session;
    }

    /** Returns the heap memory of the current command's reply. */
    long replyBytes() {
        return reply.heapBytes();
    }

    /** Prepares the session for a run. A reply is abandoned as soon as its copy in Lua could not fit. */
    void begin(ScriptRun run) {
        LuaMemory memory = run.sandbox.state().memory();
        session.replies().stream().setLimit((_, bytes) -> memory.tryReserve(bytes) ? null : "ERR " + memory.refusal());
        session.actFor(run.caller);
        session.replies().setProtocol(2);
    }

    void setProtocol(int protocol) {
        session.replies().setProtocol(protocol);
    }

    int protocol() {
        return session.replies().protocol();
    }

    /**
     * Executes a command and pushes its reply.
     *
     * @return whether the reply is an error
     * @throws LuaError if the command has run, but its reply does not fit in memory
     */
    boolean call(ScriptRun run, Dispatcher dispatcher, Args args, long thread) throws LuaError {
        Command command = commands.resolve(args);
        String refusal = refusal(run, dispatcher, command, args);
        if (refusal != null) {
            stats.countError(refusal);
            if (command != null) {
                command.stats.rejected();
            }
            LuaReplies.pushError(thread, refusal);
            return true;
        }
        if (command == null) {
            throw new IllegalStateException("an unknown command was not refused");
        }
        run.wrote |= command.has(CommandFlag.WRITE);
        keyspace.setNowMillis(run.clockMillis); // a command before may have read the clock
        try {
            session.replies().beginReply();
            dispatcher.runner().executeForScript(session, command, args);
            session.replies().endReply();
            if (run.caller.tracking() != null && command.has(CommandFlag.READONLY)) {
                dispatcher.runner().trackKeys(run.caller, command, args);
            }
            boolean failed = reply.open();
            LuaReplies.push(run.sandbox.state().memory(), thread, reply);
            return failed;
        } finally {
            reply.close();
        }
    }

    private @Nullable String refusal(ScriptRun run, Dispatcher dispatcher, @Nullable Command command, Args args) {
        if (command == null) {
            return "ERR Unknown Redis command called from script";
        }
        if (!command.takes(args.count()) || command.handler() == null) {
            return "ERR Wrong number of args calling Redis command from script";
        }
        if (command.has(CommandFlag.NOSCRIPT) && !allAllowed) {
            return "ERR This Redis command is not allowed from script";
        }
        if (dispatcher.checks().isStale() && !command.has(CommandFlag.STALE)) {
            return "ERR Can not execute the command on a stale replica";
        }
        boolean fromMaster = run.caller.kind() == Session.Kind.MASTER;
        String denied = fromMaster ? null : dispatcher.accessControl().scriptRefusal(session, command, args);
        if (denied != null) {
            return denied;
        }
        if (run.readOnly && (command.has(CommandFlag.WRITE) || command.has(CommandFlag.MAY_REPLICATE))) {
            return "ERR Write commands are not allowed from read-only scripts.";
        }
        Routing routing = fromMaster ? null : dispatcher.routing();
        if (routing != null) {
            boolean crossSlot = run.script.flags() == null || run.script.has(ScriptFlag.ALLOW_CROSS_SLOT_KEYS);
            String elsewhere = routing.scriptRefusal(run.caller, command, args, crossSlot);
            if (elsewhere != null) {
                return elsewhere;
            }
        }
        // A master's script could catch the error, and its data would differ unnoticed.
        if (fromMaster) {
            return null;
        }
        // After its first write, only a full heap stops a script, because it is then no longer atomic.
        String heapFull = dispatcher.checks().heapRefusal(run.caller, command.flagBits(), false);
        if (heapFull != null || run.wrote) {
            return heapFull;
        }
        String unwritable = command.has(CommandFlag.WRITE) ? dispatcher.checks().writeRefusal() : null;
        if (unwritable != null) {
            return unwritable;
        }
        boolean full = dispatcher.checks().isOutOfMemory() && command.has(CommandFlag.DENYOOM);
        return full && !run.script.has(ScriptFlag.ALLOW_OOM) ? Errors.OOM : null;
    }

    /** A connection that sends nothing, so replies stay in the session's buffer. */
    private static final class NoConnection implements SessionTransport {
        @Override
        public void flushSoon() {}

        @Override
        public void closeAfterFlush() {}

        @Override
        public void closeNow() {}

        @Override
        public void resume() {}

        @Override
        public String remoteAddress() {
            return "lua";
        }

        @Override
        public String localAddress() {
            return "lua";
        }
    }
}

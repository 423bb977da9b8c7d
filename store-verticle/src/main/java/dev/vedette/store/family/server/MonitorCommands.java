package dev.vedette.store.family.server;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.util.List;
import java.util.Set;

/** The MONITOR command. {@link dev.vedette.store.command.CommandRecorder} sends the executed commands to the monitors. */
public final class MonitorCommands {

    private static final String GROUP = "server";

    private final Set<Session> monitors;

    public MonitorCommands(Set<Session> monitors) {
        this.monitors = monitors;
    }

    public List<Command> family() {
        return List.of(monitor());
    }

    private Command monitor() {
        return command("monitor", "Streams the commands that the server executes.")
                .complexity("")
                .group(GROUP)
                .arity(1)
                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .runs(this::beginMonitor);
    }

    private void beginMonitor(Call call) {
        Session session = call.session();
        if (call.inTransaction()) {
            call.fail("ERR MONITOR isn't allowed for DENY BLOCKING client");
            return;
        }
        // As in Redis, a client that is already a monitor or a replica gets no reply.
        if (session.kind() == Session.Kind.NORMAL && monitors.add(session)) {
            session.options.set(Flag.MONITOR, true);
            call.out().ok();
        }
    }
}

package dev.vedette.tools.transfer.fence;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.deployment.WriteMinimum;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The fence on one server: a {@link WriteMinimum}, or a pause of writes if the server refuses CONFIG. */
final class ServerFence {

    /** A pause must not expire, because the server would then run and acknowledge the writes that it has held. */
    private static final String PAUSE_MILLIS = Long.toString(TimeUnit.DAYS.toMillis(3650));

    final Endpoint node;
    private final Side side;
    private final InfoFields info;

    /** The settings before this run, or null if they cannot be changed. */
    private final @Nullable WriteMinimum before;

    /** Why the configuration file does not get the fence, or null. */
    private @Nullable String unsaved;

    private ServerFence(Side side, Endpoint node, InfoFields info, @Nullable WriteMinimum before) {
        this.side = side;
        this.node = node;
        this.info = info;
        this.before = before;
        if (before == null) {
            unsaved = "CONFIG is refused";
        } else if (info.text("config_file").isEmpty()) {
            unsaved = "no configuration file";
        }
    }

    /** Finds out how the server can be fenced. Changes nothing. */
    static ServerFence plan(Side side, Endpoint node) throws ToolException {
        WriteMinimum now = WriteMinimum.of(side.nodes(), node);
        boolean settable = now != null
                && (now.isFence()
                        || !side.nodes()
                                .send(node, now.changeTo(now).getFirst())
                                .isError());
        ServerFence fence = new ServerFence(side, node, side.nodes().info(node), settable ? now : null);
        if (fence.unsaved == null && CommandProbe.refusal(side.nodes(), node, "CONFIG", "REWRITE") != null) {
            fence.unsaved = "CONFIG REWRITE is refused";
        }
        return fence;
    }

    boolean isPause() {
        return before == null;
    }

    /** Returns whether the server was fenced before this run. */
    boolean isInherited() {
        return before != null && before.isFence();
    }

    /** Returns why a restart ends the fence, or null. */
    @Nullable
    String unsaved() {
        return unsaved;
    }

    void engage() throws ToolException {
        if (before == null) {
            side.nodes().call(node, "CLIENT", "PAUSE", PAUSE_MILLIS, "WRITE");
            return;
        }
        if (!before.isFence()) {
            run(before.changeTo(before.fenced()));
        }
        if (unsaved == null && side.nodes().send(node, "CONFIG", "REWRITE") instanceof Reply.Error(String error)) {
            unsaved = "CONFIG REWRITE failed: " + error;
        }
    }

    /** Returns whether the server is still fenced, has not restarted and has kept its role. */
    boolean holds() throws ToolException {
        InfoFields now = side.nodes().info(node);
        if (!now.text("run_id").equals(info.text("run_id")) || !now.text("role").equals(info.text("role"))) {
            return false;
        }
        if (isPause()) {
            // Only newer servers report a pause.
            return !now.text("paused_actions").equals("none");
        }
        WriteMinimum minimum = WriteMinimum.of(side.nodes(), node);
        return minimum != null && minimum.isFence();
    }

    void lift() throws ToolException {
        run(undo());
    }

    /** Returns a shell command that does the same as {@link #lift}. */
    String undoCommand() {
        return undo().stream().map(command -> side.cli(node, command)).collect(Collectors.joining(" && "));
    }

    private List<String[]> undo() {
        if (before == null) {
            return List.<String[]>of(new String[] {"CLIENT", "UNPAUSE"});
        }
        List<String[]> commands = new ArrayList<>(before.fenced().changeTo(before.unfenced()));
        if (unsaved == null) {
            commands.add(new String[] {"CONFIG", "REWRITE"});
        }
        return commands;
    }

    private void run(List<String[]> commands) throws ToolException {
        for (String[] command : commands) {
            side.nodes().call(node, command);
        }
    }
}

package dev.vedette.store.command;

import dev.vedette.commands.ReplyValues;
import dev.vedette.commands.SharedCommand;
import dev.vedette.store.state.reply.Replies;
import org.jetbrains.annotations.ApiStatus;

/** Builds the HELP subcommand that every container command has, so that all of them reply in the same format. */
@ApiStatus.Internal
public final class Help {

    private Help() {}

    /**
     * Declares a HELP subcommand.
     *
     * @param container the container's name
     * @param since the Redis version that introduced it
     * @param lines each subcommand's usage, followed by its description indented by four spaces
     */
    public static Command of(String container, String since, String... lines) {
        return Command.of(SharedCommand.help(container, since, lines), call -> call);
    }

    /** Writes the help reply. Use this directly if HELP is an argument instead of a subcommand. */
    public static void write(Replies out, String container, String... lines) {
        out.write(ReplyValues.help(container, lines));
    }
}

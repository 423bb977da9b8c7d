package dev.vedette.store.command;

import dev.vedette.commands.CommandFlag;
import dev.vedette.store.session.Replies;
import java.util.Locale;

/** Builds the HELP subcommand that every container command has, so that all of them reply in the same format. */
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
        return Command.command("help", "Lists the subcommands and their usage.")
                .since(since)
                .group("server")
                .arity(2)
                .flags(CommandFlag.LOADING, CommandFlag.STALE)
                .runs(call -> write(call.out(), container, lines));
    }

    /** Writes the help reply. Use this directly if HELP is an argument instead of a subcommand. */
    public static void write(Replies out, String container, String... lines) {
        out.array(lines.length + 3);
        out.simple(container.toUpperCase(Locale.ROOT) + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
        for (String line : lines) {
            out.simple(line);
        }
        out.simple("HELP");
        out.simple("    Print this help.");
    }
}

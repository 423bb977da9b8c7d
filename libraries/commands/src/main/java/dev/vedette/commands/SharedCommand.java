package dev.vedette.commands;

import dev.vedette.wire.resp.Reply;
import org.jspecify.annotations.Nullable;

/**
 * A command that the store and the sentinel both serve with the same handler.
 *
 * @param <S> the handler's view of the calling client
 */
public final class SharedCommand<S> extends CommandSpec<SharedCommand<S>> {

    /** Executes a command and returns its reply. */
    @FunctionalInterface
    public interface Handler<S> {
        Reply run(S client, Args args);
    }

    private final @Nullable Handler<S> handler;

    /** Starts a declaration. A container that cannot run without a subcommand has no handler. */
    public SharedCommand(String name, String summary, @Nullable Handler<S> handler) {
        super(name, summary);
        this.handler = handler;
    }

    /**
     * Declares the HELP subcommand of a container.
     *
     * @param lines each subcommand's usage, followed by its description indented by four spaces
     */
    public static <S> SharedCommand<S> help(String container, String since, String... lines) {
        return new SharedCommand<S>(
                        "help",
                        "Lists the subcommands and their usage.",
                        (client, args) -> ReplyValues.help(container, lines))
                .since(since)
                .group("server")
                .arity(2)
                .flags(CommandFlag.LOADING, CommandFlag.STALE);
    }

    /** Returns the handler, or null for a pure container of subcommands. */
    public @Nullable Handler<S> handler() {
        return handler;
    }

    @Override
    protected SharedCommand<S> blankCopy() {
        return new SharedCommand<>(name(), summary(), handler);
    }
}

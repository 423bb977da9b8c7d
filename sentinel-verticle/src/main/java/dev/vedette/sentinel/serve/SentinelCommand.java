package dev.vedette.sentinel.serve;

import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.SharedCommand;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One command of the sentinel: its declaration and its handler. */
final class SentinelCommand extends CommandSpec<SentinelCommand> {

    private @Nullable Consumer<SentinelCall> handler;

    private SentinelCommand(String name, String summary, @Nullable Consumer<SentinelCall> handler) {
        super(name, summary);
        this.handler = handler;
    }

    /** Starts a declaration, with a lower-case name and a one-sentence summary. */
    static SentinelCommand command(String name, String summary) {
        return new SentinelCommand(name, summary, null).group("server").complexity("");
    }

    /** Adapts a command that the store also serves. */
    static <S> SentinelCommand of(SharedCommand<S> declared, Function<SentinelCall, S> client) {
        return declared.convert(shared -> {
            SharedCommand.Handler<S> code = shared.handler();
            return new SentinelCommand(
                    shared.name(),
                    shared.summary(),
                    code == null ? null : call -> call.answer(code.run(client.apply(call), call.args())));
        });
    }

    /** Declares the HELP subcommand of a container. */
    static SentinelCommand help(String container, String since, String... lines) {
        return of(SharedCommand.help(container, since, lines), SentinelCall::client);
    }

    /** Sets the handler. It must call {@link SentinelCall#answer} exactly once, immediately or later. */
    SentinelCommand runs(Consumer<SentinelCall> code) {
        handler = code;
        return this;
    }

    /** Returns the handler, or null for a pure container of subcommands. */
    @Nullable
    Consumer<SentinelCall> handler() {
        return handler;
    }

    @Override
    protected SentinelCommand blankCopy() {
        return new SentinelCommand(name(), summary(), handler);
    }
}

package dev.vedette.sentinel.serve;

import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.SharedCommand;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One command of the sentinel: its declaration and its handler. */
final class Command extends CommandSpec<Command> {

    private @Nullable Consumer<Call> handler;

    private Command(String name, String summary, @Nullable Consumer<Call> handler) {
        super(name, summary);
        this.handler = handler;
    }

    /** Starts a declaration, with a lower-case name and a one-sentence summary. */
    static Command command(String name, String summary) {
        return new Command(name, summary, null).group("server").complexity("");
    }

    /** Adapts a command that the store also serves. */
    static <S> Command of(SharedCommand<S> declared, Function<Call, S> client) {
        return declared.convert(shared -> {
            SharedCommand.Handler<S> code = shared.handler();
            return new Command(
                    shared.name(),
                    shared.summary(),
                    code == null ? null : call -> call.answer(code.run(client.apply(call), call.args())));
        });
    }

    /** Declares the HELP subcommand of a container. */
    static Command help(String container, String since, String... lines) {
        return of(SharedCommand.help(container, since, lines), Call::client);
    }

    /** Sets the handler. It must call {@link Call#answer} exactly once, immediately or later. */
    Command runs(Consumer<Call> code) {
        handler = code;
        return this;
    }

    /** Returns the handler, or null for a pure container of subcommands. */
    @Nullable
    Consumer<Call> handler() {
        return handler;
    }

    @Override
    protected Command blankCopy() {
        return new Command(name(), summary(), handler);
    }
}

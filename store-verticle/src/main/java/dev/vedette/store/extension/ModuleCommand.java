package dev.vedette.store.extension;

import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.ReplyValues;
import dev.vedette.commands.SharedCommand;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The declaration and the handler of an extension's command. */
public final class ModuleCommand extends CommandSpec<ModuleCommand> {

    private @Nullable Consumer<ModuleCall> handler;

    private ModuleCommand(String name, String summary, @Nullable Consumer<ModuleCall> handler) {
        super(name, summary);
        this.handler = handler;
    }

    /** Starts a declaration, with a lower-case name and a one-sentence summary. */
    public static ModuleCommand command(String name, String summary) {
        return new ModuleCommand(name, summary, null);
    }

    /** Declares the HELP subcommand of a container. See {@link SharedCommand#help}. */
    public static ModuleCommand help(String container, String since, String... lines) {
        return SharedCommand.help(container, since, lines)
                .convert(help -> command(help.name(), help.summary()))
                .runs(call -> call.out().write(ReplyValues.help(container, lines)));
    }

    /** Sets the handler. */
    public ModuleCommand runs(Consumer<ModuleCall> code) {
        handler = code;
        return this;
    }

    /** Returns the handler, or null for a pure container of subcommands. */
    public @Nullable Consumer<ModuleCall> handler() {
        return handler;
    }

    @Override
    protected ModuleCommand blankCopy() {
        return new ModuleCommand(name(), summary(), handler);
    }
}

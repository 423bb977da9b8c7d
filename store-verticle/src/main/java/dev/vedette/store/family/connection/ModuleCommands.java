package dev.vedette.store.family.connection;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_ASYNC_LOADING;
import static dev.vedette.store.command.Command.command;

import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.state.reply.Replies;
import java.util.List;

/** MODULE. The list names the Redis modules whose data types are built in. Loading is rejected. */
public final class ModuleCommands {

    private static final String NOT_ALLOWED =
            "ERR MODULE command not allowed. If the enable-module-command option is set"
                    + " to \"local\", you can run it from a local connection, otherwise you need to set this option in the"
                    + " configuration file, and then restart the server.";

    public static final List<Command> FAMILY =
            List.of(command("module", "Modules cannot be loaded. See the subcommands.")
                    .since("4.0.0")
                    .group("server")
                    .complexity("Depends on the subcommand.")
                    .arity(-2)
                    .sub(
                            Help.of("module", "5.0.0", "LIST", "    List the modules whose data types are built in.")
                                    .group("server"),
                            subcommand("list", "4.0.0", 2, "Lists the modules whose data types are built in.")
                                    .complexity("O(N) for N modules.")
                                    .flags(ADMIN, NOSCRIPT)
                                    .tips("nondeterministic_output_order")
                                    .runs(call -> list(call.out())),
                            loading("load", "4.0.0", -3),
                            loading("loadex", "7.0.0", -3),
                            loading("unload", "4.0.0", 3)));

    private ModuleCommands() {}

    /** Writes the module list of MODULE LIST and HELLO. */
    static void list(Replies out) {
        List<Extension> modules = InstalledExtensions.modules();
        out.array(modules.size());
        for (Extension module : modules) {
            out.map(4);
            out.field("name", module.name());
            out.field("ver", module.version());
            out.field("path", "");
            out.bulk("args");
            out.array(0);
        }
    }

    private static Command subcommand(String name, String since, int arity, String summary) {
        return command(name, summary).since(since).group("server").arity(arity);
    }

    private static Command loading(String name, String since, int arity) {
        return subcommand(name, since, arity, "Not supported: modules cannot be loaded.")
                .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
                .runs(call -> call.fail(NOT_ALLOWED));
    }
}

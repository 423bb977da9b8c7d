package dev.vedette.commands;

import dev.vedette.commands.ReplyValues.Fields;
import dev.vedette.wire.resp.Reply;
import java.util.Collection;
import java.util.List;

/** Builds the reply of COMMAND DOCS. */
final class CommandDocs {

    private CommandDocs() {}

    static Reply of(Collection<? extends CommandSpec<?>> commands) {
        Fields all = new Fields();
        commands.forEach(command -> all.put(command.fullName(), docs(command)));
        return all.build();
    }

    private static Reply docs(CommandSpec<?> command) {
        CommandSyntax syntax = CommandSyntax.of(command);
        Fields docs = new Fields()
                .put("summary", command.summary())
                .put("since", command.since())
                .put("group", command.group())
                .putIfPresent("complexity", command.complexity().isEmpty() ? null : command.complexity());
        if (syntax.internal || syntax.replacedBy != null) {
            docs.put("doc_flags", ReplyValues.flags(List.of(syntax.internal ? "syscmd" : "deprecated")));
        }
        docs.putIfPresent("deprecated_since", syntax.replacedSince).putIfPresent("replaced_by", syntax.replacedBy);
        List<CommandHistory.Change> history = CommandHistory.of(command.fullName());
        if (!history.isEmpty()) {
            docs.put(
                    "history",
                    ReplyValues.set(history, change -> ReplyValues.texts(List.of(change.version(), change.text()))));
        }
        putArguments(docs, syntax.arguments);
        if (!command.subcommands().isEmpty()) {
            docs.put("subcommands", of(command.subcommands().values()));
        }
        return docs.build();
    }

    private static void putArguments(Fields docs, List<CommandSyntax.Argument> arguments) {
        if (!arguments.isEmpty()) {
            docs.put("arguments", ReplyValues.array(arguments, CommandDocs::argument));
        }
    }

    private static Reply argument(CommandSyntax.Argument argument) {
        Fields docs = new Fields().put("name", argument.name()).put("type", argument.type());
        if (argument.keySpec() >= 0) {
            docs.integer("key_spec_index", argument.keySpec());
        }
        docs.putIfPresent("token", argument.token())
                .putIfPresent("since", argument.since())
                .putIfPresent("deprecated_since", argument.deprecatedSince());
        if (!argument.flags().isEmpty()) {
            docs.put("flags", ReplyValues.flags(argument.flags()));
        }
        putArguments(docs, argument.arguments());
        return docs.build();
    }
}

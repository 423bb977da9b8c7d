package dev.vedette.tools.group;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Stack;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vedette group} and its subcommands. Passwords are hashed here, so they reach no node in plain text. */
@Command(
        name = "group",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            GroupCommand.Show.class,
            GroupCommand.Remove.class,
            GroupCommand.AddPassword.class,
            GroupCommand.RetirePassword.class,
            GroupCommand.SetUser.class,
            GroupCommand.DeleteUser.class,
            GroupCommand.SetDirective.class,
            GroupCommand.UnsetDirective.class,
            GroupCommand.History.class,
            GroupCommand.Undo.class,
            StandbyCommands.Switch.class,
            StandbyCommands.Promote.class,
            StandbyCommands.Unpair.class
        },
        header = "Changes the hosts, users and settings of a group of nodes.",
        description =
                "%nA change also reaches the nodes that are down or join later. To add a host, start a node on it.%n")
public final class GroupCommand {

    /** Instantiated by picocli. */
    public GroupCommand() {}

    @Command(name = "show", description = "Lists the hosts, and the users and directives that the group sets.")
    static final class Show extends NodeRequest {

        @Override
        List<String> request() {
            return List.of("SHOW");
        }
    }

    @Command(
            name = "remove",
            description =
                    "Removes a host. A running node hands over its roles, and in a sharded group its copies, and stops.")
    static final class Remove extends NodeRequest.Change {

        @Parameters(paramLabel = "HOST", description = "The host, as 'vedette group show' lists it.")
        private String host = "";

        @Option(names = "--cancel", description = "Keep a host that a sharded group is still draining.")
        private boolean cancel;

        @Override
        List<String> request() {
            return List.of(cancel ? "KEEP" : "REMOVE", host);
        }

        @Override
        @Nullable
        String waitsFor() {
            return isDryRun() || cancel
                    ? null
                    : "the group gets its other servers in sync, and then stops and forgets " + host
                            + ". That can take 45 s.";
        }
    }

    @Command(name = "add-password", description = "Adds a password. The former ones work until retire-password.")
    static final class AddPassword extends NodeRequest.Change {

        @Parameters(paramLabel = "FILE", description = "File whose first line is the new password.")
        private @Nullable Path file;

        @Option(names = "--for", paramLabel = "USER", description = "The user who gets it. Default: ${DEFAULT-VALUE}")
        private String user = "default";

        @Override
        List<String> request() throws ToolException {
            String password = Objects.requireNonNullElse(CredentialOptions.secret(null, file), "");
            CredentialOptions.require(!password.isEmpty(), file + " has no password");
            return List.of("ADD-PASSWORD", user, hash(password));
        }
    }

    @Command(name = "retire-password", description = "Removes all passwords but the newest. Open connections stay.")
    static final class RetirePassword extends NodeRequest.Change {

        @Option(
                names = "--for",
                paramLabel = "USER",
                description = "The user who loses them. Default: ${DEFAULT-VALUE}")
        private String user = "default";

        @Override
        List<String> request() {
            return List.of("RETIRE-PASSWORDS", user);
        }
    }

    @Command(name = "set-user", description = "Creates or changes a user, as ACL SETUSER does.")
    static final class SetUser extends NodeRequest.Change {

        @Parameters(index = "0", paramLabel = "NAME", description = "The user.")
        private String user = "";

        @Parameters(
                index = "1..*",
                paramLabel = "RULE",
                parameterConsumer = UntilOption.class,
                description = "ACL rules, such as: on '>PASSWORD' '~app:*' +@all -@admin")
        private List<String> rules = new ArrayList<>();

        @Override
        List<String> request() {
            return Stream.concat(Stream.of("SETUSER", user), rules.stream().map(SetUser::hashed))
                    .toList();
        }

        private static String hashed(String rule) {
            if (rule.startsWith(">") || rule.startsWith("<")) {
                return (rule.startsWith(">") ? "#" : "!") + hash(rule.substring(1));
            }
            return rule;
        }
    }

    @Command(name = "delete-user", description = "Deletes a user, and closes its connections.")
    static final class DeleteUser extends NodeRequest.Change {

        @Parameters(paramLabel = "NAME", description = "The user.")
        private String user = "";

        @Override
        List<String> request() {
            return List.of("DELUSER", user);
        }
    }

    @Command(
            name = "set",
            description =
                    "Sets a directive, which overrides each host's file and command line, the number of shards, or the continuous backup.")
    static final class SetDirective extends NodeRequest.Change {

        @Parameters(
                index = "0",
                paramLabel = "DIRECTIVE",
                description = "A directive of CONFIG SET, 'shards', 'backup-to' or 'backup-retention'.")
        private String name = "";

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "VALUE", description = "Its value.")
        private List<String> words = List.of();

        @Override
        List<String> request() {
            return List.of("SET", name, String.join(" ", words));
        }
    }

    @Command(name = "unset", description = "Restores each host's own value of a directive.")
    static final class UnsetDirective extends NodeRequest.Change {

        @Parameters(paramLabel = "DIRECTIVE", description = "A directive that the group sets.")
        private String name = "";

        @Override
        List<String> request() {
            return List.of("UNSET", name);
        }
    }

    @Command(name = "history", description = "Lists the last changes of users and directives, each with its number.")
    static final class History extends NodeRequest {
        @Override
        List<String> request() {
            return List.of("HISTORY");
        }
    }

    @Command(name = "undo", description = "Restores the user or the value that a change has replaced.")
    static final class Undo extends NodeRequest.Change {
        @Parameters(paramLabel = "NUMBER", description = "The change, as 'vedette group history' lists it.")
        private long number;

        @Override
        List<String> request() {
            return List.of("UNDO", Long.toString(number));
        }
    }

    /** Takes the rules up to the next option. picocli alone would stop at {@code -append}, which starts like {@code -a}. */
    static final class UntilOption implements CommandLine.IParameterConsumer {

        @Override
        @SuppressWarnings("JdkObsolete") // picocli's signature
        public void consumeParameters(Stack<String> arguments, ArgSpec rules, CommandSpec command) {
            while (!arguments.isEmpty()
                    && !command.optionsMap().containsKey(arguments.peek().split("=", 2)[0])) {
                rules.<List<String>>getValue().add(arguments.pop());
            }
        }
    }

    private static String hash(String password) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(ByteText.bytes(ByteText.encode(password))));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}

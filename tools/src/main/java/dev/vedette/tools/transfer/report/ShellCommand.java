package dev.vedette.tools.transfer.report;

import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.nodes.NodeAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats {@code vedette} commands that an operator can paste into a POSIX shell. They never contain a password. */
public final class ShellCommand {

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private ShellCommand() {}

    /** Returns a command of a tool that takes the connection options of {@code vedette backup}. */
    public static String of(String tool, String address, CredentialOptions access, List<String> arguments) {
        List<String> words = new ArrayList<>(access.arguments());
        access.passwordFile().ifPresent(file -> words.addAll(List.of("--password-file", file.toString())));
        access.keyPasswordFile().ifPresent(file -> words.addAll(List.of("--key-password-file", file.toString())));
        words.addAll(arguments);
        return withoutForeignPassword(access) + "vedette " + tool + " " + address + " " + join(words);
    }

    /** Returns a command of {@code vedette cli}, which takes passwords from the environment. */
    public static String cli(NodeAddress node, CredentialOptions access, List<String> command) {
        List<String> words = new ArrayList<>(access.arguments());
        words.addAll(command);
        return withoutForeignPassword(access)
                + access.passwordFile()
                        .map(file -> assignment("REDISCLI_AUTH", file))
                        .orElse("")
                + access.keyPasswordFile()
                        .map(file -> assignment("VEDETTE_KEY_PASS", file))
                        .orElse("")
                + "vedette cli " + address(node) + " " + join(words);
    }

    /** Returns the options that select the node. */
    public static String address(NodeAddress node) {
        return node.port() == NodeAddress.UNIX_SOCKET
                ? "-s " + quote(Path.of(node.host()))
                : "-h " + quote(node.host()) + " -p " + node.port();
    }

    public static String quote(Path path) {
        return quote(path.toAbsolutePath().toString());
    }

    public static String quote(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private static String join(List<String> words) {
        return words.stream().map(ShellCommand::quote).collect(Collectors.joining(" "));
    }

    private static String assignment(String variable, Path file) {
        return variable + "=\"$(head -n 1 " + quote(file) + ")\" ";
    }

    private static String withoutForeignPassword(CredentialOptions access) {
        return access.ignoresEnvironmentPassword() && access.passwordFile().isEmpty() ? "REDISCLI_AUTH= " : "";
    }
}

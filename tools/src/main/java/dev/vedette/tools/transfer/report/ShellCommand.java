package dev.vedette.tools.transfer.report;

import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.ShellWords;
import dev.vedette.tools.nodes.NodeAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats {@code vedette} commands that an operator can paste into a POSIX shell. They never contain a password. */
public final class ShellCommand {

    private ShellCommand() {}

    /** Returns a command of a tool that takes the connection options of {@code vedette backup}. */
    public static String of(String tool, String address, CredentialOptions access, List<String> arguments) {
        List<String> words = new ArrayList<>(access.arguments());
        words.addAll(arguments);
        return withoutForeignPassword(access) + ShellWords.program(tool) + address + " " + join(words);
    }

    /** Returns the options that select the node. */
    public static String address(NodeAddress node) {
        return node.port() == NodeAddress.UNIX_SOCKET
                ? "-s " + ShellWords.quote(Path.of(node.host()))
                : "-h " + ShellWords.quote(node.host()) + " -p " + node.port();
    }

    private static String join(List<String> words) {
        return words.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
    }

    private static String withoutForeignPassword(CredentialOptions access) {
        return access.wouldInheritForeignPassword() ? "REDISCLI_AUTH= " : "";
    }
}

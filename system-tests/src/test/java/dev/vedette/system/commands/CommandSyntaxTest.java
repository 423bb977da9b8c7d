package dev.vedette.system.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.CommandSyntax;
import dev.vedette.commands.CommandSyntax.Argument;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The arguments in COMMAND DOCS agree with each command's arity. */
class CommandSyntaxTest {

    /** For these commands, Redis's own documented arguments disagree with the arity, and ours follow Redis. */
    private static final Set<String> KNOWN = Set.of(
            "client|kill",
            "cluster|migrateslots", // Valkey's arity
            "command|getkeys",
            "command|getkeysandflags",
            "debug",
            "geohash",
            "geopos",
            "geosearch",
            "geosearchstore",
            "hotkeys|start",
            "pfmerge");

    @Test
    void theLeastNumberOfArgumentsIsTheArity() {
        Set<String> wrong = new TreeSet<>();
        for (Command command : new MemoryServer().store.commands.declared()) {
            assertTrue(command.syntax() != null || CommandSyntax.isDeclared(command.fullName()), command.fullName());
            int words = command.parent() == null ? 1 : 2;
            int least = words + least(CommandSyntax.of(command).arguments);
            if (command.handler() != null && least != Math.abs(command.arity())) {
                wrong.add(command.fullName());
            }
        }
        assertEquals(new TreeSet<>(KNOWN), wrong);
    }

    private static int least(List<Argument> arguments) {
        return arguments.stream().mapToInt(CommandSyntaxTest::least).sum();
    }

    private static int least(Argument argument) {
        if (argument.flags().contains("optional")) {
            return 0;
        }
        int token = argument.token() == null ? 0 : 1;
        return switch (argument.type()) {
            case "pure-token" -> 1;
            case "oneof" ->
                token
                        + argument.arguments().stream()
                                .mapToInt(CommandSyntaxTest::least)
                                .min()
                                .orElseThrow();
            case "block" -> token + least(argument.arguments());
            default -> token + 1;
        };
    }
}

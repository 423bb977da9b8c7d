package dev.vedette.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.SharedCommand;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommandSetTest {

    private static final int SEEDS = 2000;
    private static final List<String> NAMES = List.of(
            "@read",
            "@write",
            "@fast",
            "@slow",
            "@admin",
            "@json",
            "get",
            "set",
            "select",
            "config",
            "config|get",
            "config|set",
            "vsim");

    private final CommandTable<SharedCommand<Object>> table = new CommandTable<>();

    private static SharedCommand<Object> command(String name, CommandFlag... flags) {
        return new SharedCommand<>(name, "", null).flags(flags);
    }

    @BeforeEach
    void declare() {
        table.add(List.of(List.of(
                command("get", CommandFlag.READONLY, CommandFlag.FAST),
                command("set", CommandFlag.WRITE),
                command("select", CommandFlag.FAST),
                command("config").sub(command("get"), command("set", CommandFlag.ADMIN)))));
    }

    /** A saved user must have the same permissions when it is loaded again, although replaced rules are dropped. */
    @Test
    void theDescriptionReproducesTheSet() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<String> rules = Stream.generate(() -> randomRule(random))
                    .limit(random.nextInt(12))
                    .toList();
            CommandSet set = of(rules);
            CommandSet again = of(List.of(set.describe().split(" ", -1)));
            String how = "seed " + seed + ": " + rules + " described as " + set.describe();
            for (SharedCommand<Object> command : table.declared()) {
                for (Args args : List.of(Args.of("x"), Args.of("x", "FIRST"), Args.of("x", "other"))) {
                    assertEquals(set.allows(command, args), again.allows(command, args), command + " in " + how);
                }
            }
            assertEquals(set.describe(), again.describe(), how);
        }
    }

    @Test
    void aFirstArgumentCannotSmuggleInAnotherRule() {
        assertEquals(RuleError.SYNTAX, new CommandSet(table).apply(new AclRule.Commands("select|0 +@all", true)));
    }

    private static String randomRule(Random random) {
        String sign = random.nextBoolean() ? "+" : "-";
        return switch (random.nextInt(10)) {
            case 0 -> sign + "@all";
            case 1 -> "+select|first";
            default -> sign + NAMES.get(random.nextInt(NAMES.size()));
        };
    }

    private CommandSet of(List<String> rules) {
        CommandSet set = new CommandSet(table);
        for (String rule : rules) {
            if (AclRule.of(rule) instanceof AclRule.Commands commands) {
                assertNull(set.apply(commands), rule);
            } else {
                set.reset(rule.equals("+@all"));
            }
        }
        return set;
    }
}

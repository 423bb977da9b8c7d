package dev.vedette.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.CommandSyntax.Argument;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The notation of {@code command-syntax.txt}. The store's tests compare that file with the commands. */
class SyntaxNotationTest {

    @Test
    void aRandomTreeIsReadBackFromItsNotation() {
        for (int seed = 0; seed < 1000; seed++) {
            StringBuilder text = new StringBuilder();
            List<Argument> written = writeList(new Random(seed), text, " ", 0);
            assertEquals(written, new CommandSyntax(text.toString()).arguments, "seed " + seed + ": " + text);
        }
    }

    private static List<Argument> writeList(Random random, StringBuilder text, String separator, int depth) {
        List<Argument> arguments = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            arguments.add(write(random, text, depth));
            text.append(left > 1 ? separator : "");
        }
        return arguments;
    }

    private static Argument write(Random random, StringBuilder text, int depth) {
        List<String> flags = new ArrayList<>();
        boolean optional = random.nextBoolean();
        if (optional) {
            flags.add("optional");
            text.append('[');
        }
        String token = random.nextBoolean() ? "BY" : null;
        text.append(token == null ? "name" : "BY=name");
        String type = List.of("string", "integer", "unix-time", "key", "oneof", "block")
                .get(random.nextInt(depth < 3 ? 6 : 4));
        int keySpec = type.equals("key") ? random.nextInt(3) : -1;
        List<Argument> inner = List.of();
        switch (type) {
            case "string" -> {}
            case "key" -> text.append('#').append(keySpec);
            case "oneof" -> {
                inner = writeList(random, text.append('('), " | ", depth + 1);
                text.append(')');
            }
            case "block" -> {
                inner = writeList(random, text.append('{'), " ", depth + 1);
                text.append('}');
            }
            default -> text.append(':').append(type);
        }
        int repeats = random.nextInt(3);
        flags.addAll(List.of("multiple", "multiple_token").subList(0, repeats));
        String since = random.nextBoolean() ? "6.2.0" : null;
        String deprecated = random.nextBoolean() ? "7.0.0" : null;
        text.append("+".repeat(repeats))
                .append(since == null ? "" : "@" + since)
                .append(deprecated == null ? "" : "!" + deprecated)
                .append(optional ? "]" : "");
        return new Argument("name", type, keySpec, token, since, deprecated, flags, inner);
    }

    @Test
    void readsTokensAndRemarks() {
        CommandSyntax syntax = new CommandSyntax("NX CH=change:token  -- replaced since 6.2.0 by BLMOVE RIGHT LEFT");
        assertEquals(
                List.of("nx pure-token NX", "change pure-token CH"),
                syntax.arguments.stream()
                        .map(each -> each.name() + " " + each.type() + " " + each.token())
                        .toList());
        assertEquals("6.2.0", syntax.replacedSince);
        assertEquals("BLMOVE RIGHT LEFT", syntax.replacedBy);
    }

    @Test
    void theShippedFileIsValid() {
        assertTrue(CommandSyntax.isDeclared("bitfield"));
    }

    @Test
    void refusesUnbalancedGroups() {
        assertThrows(IllegalStateException.class, () -> new CommandSyntax("where(A | B"));
        assertThrows(IllegalStateException.class, () -> new CommandSyntax("key#0)"));
        assertThrows(IllegalStateException.class, () -> new CommandSyntax("[range{from to)]"));
    }
}

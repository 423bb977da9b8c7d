package dev.vedette.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

class CommandTableTest {

    private static SharedCommand<Void> command(String name) {
        return new SharedCommand<>(name, "", null);
    }

    private static CommandTable<SharedCommand<Void>> table(List<SharedCommand<Void>> commands) {
        CommandTable<SharedCommand<Void>> table = new CommandTable<>();
        table.add(List.of(commands));
        return table;
    }

    private static String resolved(CommandTable<SharedCommand<Void>> table, String line) {
        return String.valueOf(table.resolve(Args.of(line.split(" "))));
    }

    /** Two letters give many hash collisions, and the lengths cross the limit of the fast lookup. */
    @Property(seed = "1", tries = 200)
    void findsExactlyTheDeclaredNamesInAnyCase(
            @ForAll @Size(max = 60)
                    Set<@CharRange(from = 'a', to = 'b') @StringLength(min = 1, max = 40) String> names) {
        var table = table(names.stream().map(CommandTableTest::command).toList());
        for (String name : names) {
            assertEquals(name, resolved(table, name));
            assertEquals(name, resolved(table, name.toUpperCase(Locale.ROOT)));
            assertEquals(names.contains(name + "a"), table.find(Args.of(name + "a")) != null);
        }
    }

    @Example
    void resolvesAndNumbersSubcommands() {
        var table = table(List.of(command("config").sub(command("get"), command("set")), command("get")));
        assertEquals("config|set", resolved(table, "CONFIG Set x"));
        assertEquals("config", resolved(table, "config"));
        assertEquals("get", resolved(table, "get set"));
        assertNull(table.resolve(Args.of("config", "nope")));
        assertEquals(
                "0 config, 1 config|get, 2 config|set, 3 get",
                table.declared().stream()
                        .map(each -> each.number() + " " + each)
                        .collect(Collectors.joining(", ")));
    }

    @Example
    void aRenamedCommandHasOnlyItsNewName() {
        List<SharedCommand<Void>> commands = List.of(command("get"), command("flushall"), command("info"));
        var table = table(commands);
        assertNull(table.rename("GET", "Fetch"));
        assertNull(table.rename("flushall", ""));

        assertEquals("get", resolved(table, "fetch"));
        assertNull(table.find(Args.of("get")));
        assertNull(table.find(Args.of("flushall")));
        assertEquals("flushall", String.valueOf(table.declared("flushall")));
        assertEquals("get", resolved(table(commands), "get"), "another table is not affected");

        assertEquals("No such command in rename-command", table.rename("get", "x"));
        assertEquals("Target command name already exists", table.rename("info", "fetch"));
    }

    @Example
    void refusesDuplicateDeclarations() {
        assertThrows(IllegalStateException.class, () -> table(List.of(command("get"), command("get"))));
        assertThrows(IllegalStateException.class, () -> command("config").sub(command("get"), command("get")));
    }

    @Example
    void categoriesFollowFromFlags() {
        assertEquals(
                Set.of(AclCategory.READ, AclCategory.FAST),
                command("get").flags(CommandFlag.READONLY, CommandFlag.FAST).categories());
        assertEquals(
                Set.of(AclCategory.ADMIN, AclCategory.DANGEROUS, AclCategory.SLOW),
                command("save").flags(CommandFlag.ADMIN).categories());
        assertEquals(
                Set.of(AclCategory.SCRIPTING, AclCategory.SLOW),
                command("eval_ro")
                        .flags(CommandFlag.READONLY)
                        .acl(AclCategory.SCRIPTING)
                        .categories());
    }
}

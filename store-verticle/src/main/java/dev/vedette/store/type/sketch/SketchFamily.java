package dev.vedette.store.type.sketch;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.command.Command;

/** Declares the commands of one probabilistic type. The first argument of each command is its key. */
public record SketchFamily(String group, AclCategory category, String since) {

    /** Declares a command that does not modify its key. {@code syntax} describes the arguments after the key. */
    public Command read(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary).flags(CommandFlag.READONLY).keys(KeySpec.at(1, KeySpec.READ));
    }

    /** Declares a command that modifies its key, and is refused when memory is full. */
    public Command write(String name, int arity, String syntax, String summary) {
        return shrink(name, arity, syntax, summary).flags(CommandFlag.DENYOOM);
    }

    /** Declares a command that modifies its key, and needs no memory. */
    public Command shrink(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary)
                .flags(CommandFlag.WRITE)
                .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE));
    }

    /** Declares a command with a destination and a counted list of sources. {@code options} follow the sources. */
    public Command merge(String options, String summary) {
        return declare("merge", -4, "numkeys:integer source#1+ " + options, summary)
                .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE), KeySpec.counted(2, KeySpec.READ));
    }

    private Command declare(String name, int arity, String syntax, String summary) {
        return Command.command(group + "." + name, summary)
                .since(since)
                .group(group)
                .syntax(syntax.isEmpty() ? "key#0" : "key#0 " + syntax)
                .arity(arity)
                .acl(category);
    }
}

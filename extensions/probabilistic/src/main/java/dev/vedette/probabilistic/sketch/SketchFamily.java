package dev.vedette.probabilistic.sketch;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.extension.ModuleCommand;

/** Declares the commands of one probabilistic type. The first argument of each command is its key. */
public record SketchFamily(String group, AclCategory category, String since) {

    /** Declares a command that does not modify its key. {@code syntax} describes the arguments after the key. */
    public ModuleCommand read(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary).flags(CommandFlag.READONLY).keys(KeySpec.at(1, KeySpec.READ));
    }

    /** Declares a command that modifies its key, and is refused when memory is full. */
    public ModuleCommand write(String name, int arity, String syntax, String summary) {
        return shrink(name, arity, syntax, summary).flags(CommandFlag.DENYOOM);
    }

    /** Declares a command that modifies its key, and needs no memory. */
    public ModuleCommand shrink(String name, int arity, String syntax, String summary) {
        return declare(name, arity, syntax, summary)
                .flags(CommandFlag.WRITE)
                .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE));
    }

    /** Declares a command with a destination and a counted list of sources. {@code options} follow the sources. */
    public ModuleCommand merge(String options, String summary) {
        return declare("merge", -4, "numkeys:integer source#1+ " + options, summary)
                .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                .keys(KeySpec.at(1, KeySpec.ACCESS_UPDATE), KeySpec.counted(2, KeySpec.READ));
    }

    private ModuleCommand declare(String name, int arity, String syntax, String summary) {
        return ModuleCommand.command(group + "." + name, summary)
                .since(since)
                .group(group)
                .syntax(syntax.isEmpty() ? "key#0" : "key#0 " + syntax)
                .arity(arity)
                .acl(category);
    }
}

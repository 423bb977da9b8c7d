package dev.vedette.json;

import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.range;
import static dev.vedette.json.JsonCall.run;
import static dev.vedette.store.extension.ModuleCommand.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.store.extension.ModuleCommand;
import java.util.List;

/** The declarations of the JSON commands. The lambdas delay loading the handlers until the first use. */
final class JsonCommands {

    static final List<ModuleCommand> FAMILY = List.of(
            grows("json.set", "Sets the values at a path.", -4)
                    .syntax("key#0 path json [condition(NX | XX)] [FPHA=precision(FP16 | BF16 | FP32 | FP64)]")
                    .runs(call -> run(call, DocumentHandlers::set)),
            json("json.mset", "Atomically sets values in one or more documents.", -4)
                    .since("2.6.0")
                    .syntax("triplet{key#0 path json}+")
                    .flags(WRITE, DENYOOM)
                    .keys(range(1, -1, 3, ACCESS_UPDATE))
                    .runs(call -> run(call, DocumentHandlers::setMany)),
            grows("json.merge", "Applies a merge patch to the values at a path.", 4)
                    .since("2.6.0")
                    .syntax("key#0 path json")
                    .runs(call -> run(call, DocumentHandlers::merge)),
            shrinks("json.del", "Deletes the values at a path.", -2)
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, DocumentHandlers::delete)),
            shrinks("json.forget", "An alias of JSON.DEL.", -2)
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, DocumentHandlers::delete)),
            shrinks("json.clear", "Empties the containers and zeroes the numbers at a path.", -2)
                    .since("2.0.0")
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, DocumentHandlers::clear)),
            reads("json.get", "Returns the values at one or more paths as JSON text.", -2)
                    .syntax("key#0 [INDENT=indent] [NEWLINE=newline] [SPACE=space] [path+]")
                    .runs(call -> run(call, GetHandlers::get)),
            json("json.mget", "Returns the values at a path in several documents.", -3)
                    .syntax("key#0+ path")
                    .flags(READONLY)
                    .keys(range(1, -2, 1, READ))
                    .runs(call -> run(call, GetHandlers::getMany)),
            reads("json.type", "Returns the types of the values at a path.", -2)
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, ReadHandlers::type)),
            reads("json.resp", "Returns the values at a path as nested replies.", -2)
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, ReadHandlers::resp)),
            grows("json.numincrby", "Increments the numbers at a path.", 4)
                    .syntax("key#0 path number:double")
                    .runs(call -> run(call, ScalarHandlers::increment)),
            grows("json.nummultby", "Multiplies the numbers at a path.", 4)
                    .syntax("key#0 path number:double")
                    .runs(call -> run(call, ScalarHandlers::multiply)),
            grows("json.numpowby", "Raises the numbers at a path to a power.", 4)
                    .syntax("key#0 path number:double")
                    .runs(call -> run(call, ScalarHandlers::power)),
            grows("json.toggle", "Inverts the booleans at a path.", -2)
                    .since("2.0.0")
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, ScalarHandlers::toggle)),
            grows("json.strappend", "Appends to the strings at a path.", -3)
                    .syntax("key#0 [path] json-string")
                    .runs(call -> run(call, ScalarHandlers::appendString)),
            reads("json.strlen", "Returns the lengths of the strings at a path.", -2)
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, ReadHandlers::stringLength)),
            grows("json.arrappend", "Appends elements to the arrays at a path.", -4)
                    .syntax("key#0 path json+")
                    .runs(call -> run(call, ArrayHandlers::append)),
            grows("json.arrinsert", "Inserts elements into the arrays at a path.", -5)
                    .syntax("key#0 path index:integer json+")
                    .runs(call -> run(call, ArrayHandlers::insert)),
            shrinks("json.arrpop", "Removes and returns one element of each array at a path.", -2)
                    .syntax("key#0 [location{path [index:integer]}]")
                    .runs(call -> run(call, ArrayHandlers::pop)),
            shrinks("json.arrtrim", "Trims the arrays at a path to a range.", 5)
                    .syntax("key#0 path start:integer stop:integer")
                    .runs(call -> run(call, ArrayHandlers::trim)),
            reads("json.arrindex", "Returns the first index of a value in the arrays at a path.", -4)
                    .syntax("key#0 path json [range{start:integer [stop:integer]}]")
                    .runs(call -> run(call, ArrayHandlers::indexOf)),
            reads("json.arrlen", "Returns the lengths of the arrays at a path.", -2)
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, ReadHandlers::arrayLength)),
            reads("json.objkeys", "Returns the member names of the objects at a path.", -2)
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, ReadHandlers::objectKeys)),
            reads("json.objlen", "Returns the member counts of the objects at a path.", -2)
                    .syntax("key#0 [path]")
                    .runs(call -> run(call, ReadHandlers::objectLength)),
            json("json.debug", "A container for JSON debugging commands.", -2)
                    .syntax("")
                    .sub(
                            json("memory", "Returns the memory usage of the values at a path.", -3)
                                    .syntax("key#0 [path]")
                                    .flags(READONLY)
                                    .keys(at(2, READ))
                                    .runs(call -> run(call, ReadHandlers::memory)),
                            ModuleCommand.help(
                                            "json.debug",
                                            "1.0.0",
                                            "MEMORY <key> [<path>]",
                                            "    Return the memory usage of the values at <path> in bytes.")
                                    .group("json")
                                    .acl(AclCategory.JSON)
                                    .syntax("")));

    private JsonCommands() {}

    private static ModuleCommand json(String name, String summary, int arity) {
        return command(name, summary).group("json").acl(AclCategory.JSON).arity(arity);
    }

    private static ModuleCommand reads(String name, String summary, int arity) {
        return json(name, summary, arity).flags(READONLY).keys(at(1, READ));
    }

    /** Declares a write that may need memory. Filters and replies reveal content, so it needs read access too. */
    private static ModuleCommand grows(String name, String summary, int arity) {
        return json(name, summary, arity).flags(WRITE, DENYOOM).keys(at(1, ACCESS_UPDATE));
    }

    private static ModuleCommand shrinks(String name, String summary, int arity) {
        return json(name, summary, arity).flags(WRITE).keys(at(1, ACCESS_DELETE));
    }
}

package dev.vedette.store.type.stream;

import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.INSERT;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.type.stream.StreamCommands.stream;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeySpec;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** XGROUP: manages consumer groups and their consumers. */
final class StreamGroupCommands {

    public static final List<Command> FAMILY =
            List.of(Command.command("xgroup", "Manages consumer groups. See the subcommands.")
                    .since("5.0.0")
                    .complexity("Depends on the subcommand.")
                    .group("stream")
                    .arity(-2)
                    .sub(
                            sub("create", "Creates a consumer group.", -5, INSERT)
                                    .flags(CommandFlag.DENYOOM)
                                    .runs(StreamGroupCommands::create),
                            sub("setid", "Sets a consumer group's last delivered ID.", -5, UPDATE)
                                    .runs(StreamGroupCommands::setId),
                            sub("destroy", "Deletes a consumer group and its pending entries.", 4, DELETE)
                                    .complexity("O(N) for N pending entries of the group.")
                                    .runs(StreamGroupCommands::destroy),
                            sub("createconsumer", "Creates a consumer in a group.", 5, INSERT)
                                    .since("6.2.0")
                                    .flags(CommandFlag.DENYOOM)
                                    .runs(StreamGroupCommands::createConsumer),
                            sub("delconsumer", "Deletes a consumer and its pending entries.", 5, DELETE)
                                    .runs(StreamGroupCommands::deleteConsumer),
                            Help.of(
                                            "xgroup",
                                            "5.0.0",
                                            "CREATE <key> <groupname> <id|$> [option]",
                                            "    Create a group that reads the entries after the given ID. Options:",
                                            "    * MKSTREAM",
                                            "      Also create the stream if it does not exist.",
                                            "    * ENTRIESREAD entries_read",
                                            "      Set the group's counter of entries read (used in replication).",
                                            "CREATECONSUMER <key> <groupname> <consumer>",
                                            "    Create a consumer.",
                                            "DELCONSUMER <key> <groupname> <consumer>",
                                            "    Delete a consumer and its pending entries.",
                                            "DESTROY <key> <groupname>",
                                            "    Delete a group.",
                                            "SETID <key> <groupname> <id|$> [ENTRIESREAD entries_read]",
                                            "    Set the group's last delivered ID.")
                                    .group("stream")
                                    .acl(dev.vedette.commands.AclCategory.STREAM)));

    private StreamGroupCommands() {}

    private static Command sub(String name, String summary, int arity, List<String> keyFlags) {
        KeySpec key = at(2, keyFlags);
        return stream(name, summary).arity(arity).flags(CommandFlag.WRITE).keys(key);
    }

    /** Replies with Redis's error for invalid subcommand arguments. */
    static void failSubcommand(Call call) {
        String subcommand = call.args().latin(1);
        call.fail(Errors.subcommandSyntax(
                call.args().latin(0).toUpperCase(Locale.ROOT),
                subcommand.substring(0, Math.min(128, subcommand.length()))));
    }

    // ------------------------------------------------------------------ options

    /** The options of CREATE and SETID. */
    private static final class Options {
        boolean makeStream;
        int entriesReadArg;
        long entriesRead = StreamGroup.UNKNOWN;
    }

    private static @Nullable Options options(Call call, boolean create) {
        Options options = new Options();
        Args args = call.args();
        int i = 5;
        while (i < args.count()) {
            if (create && args.is(i, "mkstream")) {
                options.makeStream = true;
                i++;
            } else if (i + 1 < args.count() && args.is(i, "entriesread")) {
                options.entriesReadArg = i + 1;
                options.entriesRead = call.integerArg(i + 1);
                if (!call.failed() && options.entriesRead < StreamGroup.UNKNOWN) {
                    call.fail("ERR value for ENTRIESREAD must be positive or -1");
                }
                i += 2;
            } else {
                failSubcommand(call);
            }
            if (call.failed()) {
                return null;
            }
        }
        return options;
    }

    /**
     * Returns the stream for writing. Replies with an error and returns null if the key is missing or has the wrong
     * type.
     */
    private static @Nullable StreamValue present(Call call) {
        StreamValue stream = call.write(2, StreamValue.class);
        if (stream == null && !call.failed()) {
            call.fail("ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use"
                    + " the MKSTREAM option to create an empty stream automatically.");
        }
        return stream;
    }

    /** Returns the named group. Replies with NOGROUP and returns null if the stream has no such group. */
    static @Nullable StreamGroup group(Call call, @Nullable StreamValue stream) {
        if (stream == null) {
            return null;
        }
        StreamGroup group = stream.group(call.bytes(3));
        if (group == null) {
            call.fail("NOGROUP No such consumer group '" + call.args().latin(3) + "' for key name '"
                    + call.args().latin(2) + "'");
        }
        return group;
    }

    // ------------------------------------------------------------------ subcommands

    private static void create(Call call) {
        Options options = options(call, true);
        if (options == null) {
            return;
        }
        StreamValue stream = options.makeStream ? call.write(2, StreamValue.class) : present(call);
        if (call.failed()) {
            return;
        }
        if (call.argc() > 8) {
            failSubcommand(call);
            return;
        }
        StreamId last =
                call.args().is(4, "$") ? stream == null ? StreamId.MIN : stream.lastId() : IdArgs.exact(call, 4);
        if (last == null) {
            return;
        }
        if (stream == null) {
            stream = IdempotencyCommands.newStream(call);
            call.put(2, stream);
            call.touched(2);
        }
        if (stream.createGroup(call.bytes(3), last, entriesRead(call, stream, options)) == null) {
            call.fail("BUSYGROUP Consumer Group name already exists");
            return;
        }
        call.out().ok();
        changed(call, "xgroup-create");
        propagateEntriesRead(call, stream, options);
    }

    /** Returns ENTRIESREAD, capped at the number of entries ever added. A master's value is taken as it is. */
    private static long entriesRead(Call call, StreamValue stream, Options options) {
        return call.fromMaster() ? options.entriesRead : Math.min(options.entriesRead, stream.entriesAdded());
    }

    /** Propagates the command with the capped ENTRIESREAD, because only some servers cap it themselves. */
    private static void propagateEntriesRead(Call call, StreamValue stream, Options options) {
        long capped = entriesRead(call, stream, options);
        if (capped == options.entriesRead) {
            return;
        }
        call.propagation().begin(call.argc());
        for (int i = 0; i < call.argc(); i++) {
            if (i == options.entriesReadArg) {
                call.propagation().integer(capped);
            } else {
                call.propagation().copyArg(i);
            }
        }
    }

    /** Records a group change and publishes its event. Group changes do not trigger WATCH. */
    private static void changed(Call call, String event) {
        call.addChanges(1);
        call.notifyOnly(2, NotifyClass.STREAM, event);
    }

    private static void setId(Call call) {
        Options options = options(call, false);
        if (options == null) {
            return;
        }
        StreamValue stream = present(call);
        StreamGroup group = group(call, stream);
        if (stream == null || group == null) {
            return;
        }
        if (call.argc() != 5 && call.argc() != 7) {
            failSubcommand(call);
            return;
        }
        StreamId last = call.args().is(4, "$") ? stream.lastId() : IdArgs.idOrInfinity(call, 4);
        if (last == null) {
            return;
        }
        group.setLast(last, entriesRead(call, stream, options));
        call.out().ok();
        changed(call, "xgroup-setid");
        propagateEntriesRead(call, stream, options);
    }

    private static void destroy(Call call) {
        StreamValue stream = present(call);
        if (stream == null) {
            return;
        }
        boolean destroyed = stream.destroyGroup(call.bytes(3));
        call.out().integer(destroyed ? 1 : 0);
        if (destroyed) {
            changed(call, "xgroup-destroy");
            call.wake(2);
        }
    }

    private static void createConsumer(Call call) {
        StreamGroup group = group(call, present(call));
        if (group == null) {
            return;
        }
        boolean isNew = group.consumer(call.bytes(4)) == null;
        if (isNew) {
            createConsumer(call, call.bytes(2), group, call.bytes(4));
        }
        call.out().integer(isNew ? 1 : 0);
    }

    /** Creates a consumer, which must not exist yet, and publishes the keyspace event. */
    static StreamConsumer createConsumer(Call call, byte[] key, StreamGroup group, byte[] name) {
        StreamConsumer created = group.createConsumer(name, call.nowMillis());
        if (created == null) {
            throw new IllegalStateException("consumer already exists");
        }
        call.addChanges(1);
        call.notifyOnly(key, NotifyClass.STREAM, "xgroup-createconsumer");
        return created;
    }

    private static void deleteConsumer(Call call) {
        StreamGroup group = group(call, present(call));
        if (group == null) {
            return;
        }
        StreamConsumer consumer = group.consumer(call.bytes(4));
        long pending = 0;
        if (consumer != null) {
            pending = consumer.pending();
            group.deleteConsumer(consumer);
            changed(call, "xgroup-delconsumer");
        }
        call.out().integer(pending);
    }
}

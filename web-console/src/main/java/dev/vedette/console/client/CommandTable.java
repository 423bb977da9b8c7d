package dev.vedette.console.client;

import dev.vedette.console.api.Secrets;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node's own description of its commands, from a reply to COMMAND or COMMAND INFO. */
public final class CommandTable {

    public static final CommandTable EMPTY = new CommandTable(new Reply.Null(false));

    /**
     * A command, or a subcommand with a name such as {@code config|set}.
     *
     * @param categories the ACL categories, each with its {@code @}
     * @param firstKey 0 if no key has a fixed position
     * @param lastKey counted from the end if negative
     */
    public record Entry(
            String name, List<String> flags, List<String> categories, long firstKey, long lastKey, long keyStep) {

        /** Returns whether a command of {@code size} words has a key at this fixed position. */
        public boolean isKey(int index, int size) {
            return firstKey > 0
                    && index >= firstKey
                    && index <= (lastKey < 0 ? size + lastKey : lastKey)
                    && (index - firstKey) % Math.max(1, keyStep) == 0;
        }
    }

    private final Map<String, Entry> entries = new HashMap<>();

    /** An error reply gives an empty table. */
    public CommandTable(Reply commands) {
        add(commands);
    }

    private void add(Reply commands) {
        for (Reply command : commands.elements()) {
            String name = ByteText.lower(ReplyFields.bytes(ReplyFields.at(command, 0)));
            Reply subcommands = ReplyFields.at(command, 9);
            if (!subcommands.elements().isEmpty()) {
                // A container's own flags say nothing about a subcommand that it does not list.
                add(subcommands);
            } else if (!name.isEmpty()) {
                entries.put(
                        name,
                        new Entry(
                                name,
                                ReplyFields.strings(ReplyFields.at(command, 2)),
                                ReplyFields.strings(ReplyFields.at(command, 6)),
                                ReplyFields.number(ReplyFields.at(command, 3)),
                                ReplyFields.number(ReplyFields.at(command, 4)),
                                ReplyFields.number(ReplyFields.at(command, 5))));
            }
        }
    }

    /** Returns the entry of a command line; empty if the node does not list its command or subcommand. */
    public Optional<Entry> find(List<String> command) {
        String name = command.isEmpty() ? "" : ByteText.lower(command.getFirst());
        return Optional.ofNullable(entries.get(name))
                .or(() -> command.size() < 2
                        ? Optional.empty()
                        : Optional.ofNullable(entries.get(name + "|" + ByteText.lower(command.get(1)))));
    }

    /** Returns whether an argument is redacted unless a table shows that the command handles only data. */
    public static boolean needsRedaction(List<String> command) {
        return !Secrets.hide(command).equals(command);
    }

    /** Returns the command with its passwords redacted. Only a command that logs in, administers or is not listed can have any. */
    public List<String> redact(List<String> command) {
        boolean onlyData = find(command)
                .filter(entry -> !entry.flags().contains("admin")
                        && !entry.flags().contains("no_auth")
                        && !entry.name().equals("migrate"))
                .isPresent();
        return onlyData ? command : Secrets.hide(command);
    }
}

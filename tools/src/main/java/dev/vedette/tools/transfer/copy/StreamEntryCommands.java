package dev.vedette.tools.transfer.copy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Rewrites the forms of XADD and XTRIM that a server accepts only from its master. A master propagates an approximate trim as an
 * exact one that keeps its LIMIT, a new idempotent message with its ID, and a duplicate one with {@code *}.
 */
final class StreamEntryCommands {

    private StreamEntryCommands() {}

    /** Returns the commands with which a client has the same effect. */
    static List<StreamCommand> forClient(StreamCommand command) {
        List<byte[]> arguments = Arrays.asList(command.arguments);
        List<byte[]> options = new ArrayList<>();
        List<byte[]> trimming = new ArrayList<>();
        List<byte[]> identity = List.of();
        boolean idempotent = false;
        int at = 2;
        for (int length = optionLength(command, at); length > 0; at += length, length = optionLength(command, at)) {
            List<byte[]> option = arguments.subList(at, at + length);
            switch (command.option(at)) {
                case "nomkstream" -> options.addAll(option);
                // A replica ignores the limit, because the threshold already reflects it.
                case "limit" -> {}
                // Only the source's hash function gives the idempotent ID, so a record would match no retry.
                case "idmpauto" -> idempotent = true;
                case "idmp" -> {
                    idempotent = true;
                    identity = option.subList(1, length);
                }
                default -> trimming.addAll(option);
            }
        }
        List<byte[]> key = arguments.subList(1, 2);
        List<byte[]> entry = arguments.subList(at, arguments.size());
        if (idempotent && command.option(at).equals("*")) {
            return List.of();
        } else if (identity.isEmpty() || entry.isEmpty()) {
            return List.of(join(command.name, List.of(key, options, trimming, entry)));
        }
        // XIDMPRECORD needs the entry, which the trimming may remove.
        List<StreamCommand> steps = new ArrayList<>();
        steps.add(join("XADD", List.of(key, options, entry)));
        steps.add(join("XIDMPRECORD", List.of(key, identity, entry.subList(0, 1))));
        // A single token is a reference policy without a threshold.
        if (trimming.size() > 1) {
            steps.add(join("XTRIM", List.of(key, trimming)));
        }
        return steps;
    }

    /** Returns the number of arguments of the option at this position, with its name, or 0 if there is no complete option. */
    private static int optionLength(StreamCommand command, int at) {
        int length = switch (command.option(at)) {
            case "nomkstream", "keepref", "delref", "acked" -> 1;
            case "limit", "idmpauto" -> 2;
            case "idmp" -> 3;
            case "maxlen", "minid" ->
                command.option(at + 1).equals("=") || command.option(at + 1).equals("~") ? 3 : 2;
            default -> 0;
        };
        return at + length <= command.arguments.length ? length : 0;
    }

    private static StreamCommand join(String name, List<List<byte[]>> parts) {
        return StreamCommand.of(name, parts.stream().flatMap(List::stream).toArray(byte[][]::new));
    }
}

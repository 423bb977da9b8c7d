package dev.vedette.tools.transfer.copy;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.Write;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Applies commands whose keys are in different slots. The inputs are read from the target, which is at the command's
 * position in the stream, whereas the source has moved on. One thread.
 */
final class CrossSlotCommands {

    private final ClusterWriter writer;
    private final String temporaryName = "vedette-import:" + UUID.randomUUID() + ":";

    CrossSlotCommands(ClusterWriter writer) {
        this.writer = writer;
    }

    /** Returns false if the command may have been applied in part, or not at all. */
    boolean apply(StreamCommand command) throws ToolException {
        byte[][] arguments = command.arguments;
        return switch (command.name) {
            case "rpoplpush", "brpoplpush" -> moveElement(arguments[1], arguments[2], "RPOP", "LPUSH");
            case "lmove", "blmove" ->
                moveElement(
                        arguments[1],
                        arguments[2],
                        command.option(3).equals("left") ? "LPOP" : "RPOP",
                        command.option(4).equals("left") ? "LPUSH" : "RPUSH");
            case "rename", "renamenx" -> runOnCopies(command, List.of(Write.of("UNLINK", arguments[1])));
            case "eval", "evalsha" -> false; // a script may write any of its keys
            default -> runOnCopies(command, List.of());
        };
    }

    private boolean moveElement(byte[] from, byte[] to, String pop, String push) throws ToolException {
        return writer.once(List.of(Write.of(pop, from))).getFirst() instanceof Reply.Bulk(byte[] element)
                && succeeded(writer.once(List.of(Write.of(push, to, element))));
    }

    /** Copies the inputs into the destination's slot. The copies exist only within one transaction. */
    private boolean runOnCopies(StreamCommand command, List<Write> afterwards) throws ToolException {
        byte[][] rewritten = command.arguments.clone();
        int slot = HashSlot.of(command.keys().getFirst());
        int[] inputs = IntStream.of(command.keyPositions())
                .filter(position -> HashSlot.of(rewritten[position]) != slot)
                .toArray();
        List<Reply> values = writer.once(IntStream.of(inputs)
                .mapToObj(position -> rewritten[position])
                .flatMap(key -> Stream.of(Write.of("PEXPIRETIME", key), Write.of("DUMP", key)))
                .toList());
        if (!succeeded(values)) {
            return false;
        }
        List<Write> batch = new ArrayList<>();
        batch.add(new Write(slot, Write.command("MULTI")));
        byte[][] copies = new byte[inputs.length][];
        long bytes = 0;
        for (int i = 0; i < inputs.length; i++) {
            copies[i] = ByteText.bytes("{" + HashTags.BY_SLOT[slot] + "}" + temporaryName + i);
            rewritten[inputs[i]] = copies[i];
            if (values.get(2 * i) instanceof Reply.Int(long expireAtMillis)
                    && values.get(2 * i + 1) instanceof Reply.Bulk(byte[] payload)) {
                batch.add(Write.restore(copies[i], payload, expireAtMillis));
                bytes += payload.length;
            }
        }
        batch.add(new Write(slot, rewritten));
        batch.add(Write.of("UNLINK", copies));
        batch.add(new Write(slot, Write.command("EXEC")));
        batch.addAll(afterwards);
        return bytes <= writer.payloadBytesMax() && succeeded(writer.once(batch));
    }

    private static boolean succeeded(List<Reply> replies) {
        return replies.stream().allMatch(reply -> !reply.isError() && succeeded(reply.elements()));
    }

    /** A number for each slot whose decimal digits hash to that slot. Computed on first use. */
    private static final class HashTags {
        private static final int[] BY_SLOT = new int[HashSlot.COUNT];

        static {
            int missing = HashSlot.COUNT;
            for (int tag = 1; missing > 0; tag++) {
                int slot = HashSlot.of(Decimals.bytes(tag));
                if (BY_SLOT[slot] == 0) {
                    BY_SLOT[slot] = tag;
                    missing--;
                }
            }
        }
    }
}

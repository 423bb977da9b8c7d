package dev.vedette.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.RealRedis;
import dev.vedette.testkit.ReplyText;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Differential test: sends random commands to a real redis-server and to an in-memory store. Every reply and the final
 * data must be equal.
 */
public final class RandomCommands {

    /** Generates the argument for a placeholder in a command template. Any other token is returned unchanged. */
    @FunctionalInterface
    public interface Arguments {
        byte[] argument(String kind, Random random);
    }

    private final List<String> commands;
    private final Arguments arguments;
    private final Set<String> unordered;
    private UnaryOperator<String> normalizer = UnaryOperator.identity();

    /**
     * Takes command templates, whose placeholders {@code arguments} replaces.
     *
     * @param unordered names of commands whose replies have no defined order
     */
    public RandomCommands(List<String> commands, Arguments arguments, Set<String> unordered) {
        this.commands = commands;
        this.arguments = arguments;
        this.unordered = unordered;
    }

    /** Rewrites the text of each reply from both servers before comparing them. */
    public RandomCommands normalizing(UnaryOperator<String> newNormalizer) {
        normalizer = newNormalizer;
        return this;
    }

    /** Sends {@code count} commands. A failure's message has the seed that replays it. */
    public void compare(Path folder, long seed, int count) throws Exception {
        compare("redis-server", folder, seed, count);
    }

    /** Like {@link #compare(Path, long, int)}, with another server program. */
    public void compare(String program, Path folder, long seed, int count) throws Exception {
        Random random = new Random(seed);
        MemoryClient ours = new MemoryServer("enable-debug-command yes").client();
        try (RealRedis redis = RealRedis.startProgram(program, folder);
                Socket socket = redis.connect()) {
            RespDecoder decoder = new RespDecoder();
            for (int i = 0; i < count; i++) {
                byte[][] words = next(random);
                socket.getOutputStream().write(RespEncoder.commandBytes(words));
                Reply theirs = decoder.next(socket.getInputStream());
                Reply own = Objects.requireNonNull(ours.command(words));
                if (theirs.equals(own)) {
                    continue;
                }
                boolean sorted = unordered.contains(new String(words[0], StandardCharsets.ISO_8859_1));
                int number = i;
                assertEquals(
                        normalizer.apply(text(theirs, sorted)),
                        normalizer.apply(text(own, sorted)),
                        () -> "seed " + seed + ", command " + number + ": " + shown(words));
            }
            assertEquals(
                    redis.command("DEBUG", "DIGEST"), ours.command("DEBUG", "DIGEST"), () -> "the data, seed " + seed);
        }
    }

    private byte[][] next(Random random) {
        String[] words = commands.get(random.nextInt(commands.size())).split(" ");
        byte[][] command = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            command[i] = arguments.argument(words[i], random);
        }
        return command;
    }

    /** Formats a reply. Current timestamps are masked, because the two servers' clocks differ. */
    private static String text(Reply reply, boolean sorted) {
        return String.join("\n", ReplyText.lines(reply, sorted))
                .replaceAll("\\(integer\\) 1[6-9]\\d{11}\\b", "(a time)");
    }

    private static String shown(byte[][] words) {
        StringBuilder text = new StringBuilder();
        for (byte[] word : words) {
            text.append(new String(word, 0, Math.min(word.length, 60), StandardCharsets.ISO_8859_1))
                    .append(' ');
        }
        return text.toString();
    }
}

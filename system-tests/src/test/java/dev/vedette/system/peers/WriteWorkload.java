package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A seeded stream of the write commands in {@code write-commands.txt}, which also describes their notation. */
final class WriteWorkload {

    private static final Pattern ALTERNATIVES = Pattern.compile("\\(([^()]*\\|[^()]*)\\)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)\\d?}");
    /** The errors that the data can cause. Any other error means that a server did not understand the command. */
    private static final Pattern DATA_ERROR = Pattern.compile(
            "BUSYKEY|BUSYGROUP|NOGROUP|no such key|requires the key to exist|objects are the same|specified in XSETID"
                    + "|invalid expire time in 'hpexpireat'");

    private final List<String> templates = new ArrayList<>();
    private final Set<String> succeeded = new HashSet<>();
    private final Random random;
    private final OddNumbers odd;
    private final long nowMillis = System.currentTimeMillis();
    private long lastId = 10;

    WriteWorkload(Peer peer, long seed) throws IOException {
        this("write-commands.txt", peer, seed);
    }

    /** Returns the workload of {@code odd-numbers.txt}, which only a Vedette master accepts. */
    static WriteWorkload withOddNumbers(Peer peer, long seed) throws IOException {
        return new WriteWorkload("odd-numbers.txt", peer, seed);
    }

    private WriteWorkload(String file, Peer peer, long seed) throws IOException {
        random = new Random(seed);
        odd = new OddNumbers(random);
        try (InputStream in = WriteWorkload.class.getResourceAsStream("/peers/" + file)) {
            boolean applies = false;
            for (String line : ByteText.of(Objects.requireNonNull(in).readAllBytes())
                    .lines()
                    .toList()) {
                if (line.startsWith("[")) {
                    applies = line.contains(peer.name().toLowerCase(Locale.ROOT));
                } else if (applies && !line.isBlank() && !line.startsWith("#")) {
                    templates.add(line);
                }
            }
        }
    }

    /** Returns the words of all templates that mention the command. */
    Set<String> wordsWith(String command) {
        return templates.stream()
                .map(template -> List.of(template.split("[ ()|]+")))
                .filter(words -> words.containsAll(List.of(command.split("\\|"))))
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }

    /** Runs every template the given number of times, in random order, and asserts that each has ever succeeded. */
    void run(Node master, int rounds) throws IOException {
        try (TestClient client = master.connect()) {
            for (int round = 0; round < rounds; round++) {
                Collections.shuffle(templates, random);
                for (String template : templates) {
                    if (run(client, template)) {
                        succeeded.add(template);
                    }
                }
            }
        }
        assertEquals(
                List.of(),
                templates.stream()
                        .filter(template -> !succeeded.contains(template))
                        .toList());
    }

    private boolean run(TestClient client, String template) throws IOException {
        String line = ALTERNATIVES.matcher(template).replaceAll(found -> {
            String[] choices = found.group(1).split("\\|", -1);
            return Matcher.quoteReplacement(choices[random.nextInt(choices.length)]);
        });
        Map<String, String> bound = new HashMap<>();
        for (String command : line.split(" ; ")) {
            List<String> args = Stream.of(command.trim().split(" +"))
                    .map(word -> PLACEHOLDER
                            .matcher(word.replace("\\s", " ").replace("\\n", "\n"))
                            .replaceAll(found -> Matcher.quoteReplacement(
                                    bound.computeIfAbsent(found.group(), unbound -> value(found.group(1))))))
                    .toList();
            Reply reply = client.call(ByteText.bytes(args));
            if (reply instanceof Reply.Error(String error)) {
                assertTrue(DATA_ERROR.matcher(error).find(), args + ": " + error);
                return false;
            }
            if (reply instanceof Reply.Bulk bulk) {
                bound.put("{reply}", ByteText.of(bulk.bytes()));
            }
        }
        return true;
    }

    private String value(String kind) {
        long seconds = 5000L + random.nextInt(5000);
        return switch (kind) {
            case "x", "y" -> kind + ":" + random.nextInt(2);
            case "v" -> randomValue();
            case "m" -> "m" + random.nextInt(8);
            case "i" -> Integer.toString(1 + random.nextInt(9));
            case "f" -> Double.toString(random.nextInt(-400, 1600) / 100.0);
            case "lon" -> Double.toString(random.nextDouble(12, 14));
            case "lat" -> Double.toString(random.nextDouble(37, 39));
            case "sec" -> Long.toString(seconds);
            case "ms" -> Long.toString(seconds * 1001);
            case "at" -> Long.toString(nowMillis / 1000 + seconds);
            case "atms" -> Long.toString(nowMillis + seconds * 1001);
            case "next" -> ++lastId + "-1";
            case "added" -> Long.toString(lastId * 100);
            case "id" -> Math.max(1, lastId - random.nextInt(20)) + "-1";
            case "score" -> odd.score();
            case "bound" -> odd.bound();
            case "weight" -> odd.weight();
            case "degrees" -> odd.between(0, 3);
            case "distance" -> odd.between(100, 600);
            case "long" -> odd.extremeInteger();
            case "oddid" -> odd.streamId();
            default -> kind + ":" + random.nextInt(6);
        };
    }

    /** Returns an integer, a long compressible string or arbitrary bytes, so that values take every encoding. */
    private String randomValue() {
        byte[] bytes = new byte[random.nextInt(12)];
        random.nextBytes(bytes);
        return switch (random.nextInt(4)) {
            case 0 -> Long.toString(random.nextLong() >> random.nextInt(64));
            case 1 -> ByteText.of(bytes).repeat(20);
            default -> ByteText.of(bytes);
        };
    }
}

package dev.vedette.console.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.vedette.syntax.Quoting;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MonitorLineTest {

    @Test
    void anyCommandIsReadBackAndATruncatedLineIsNeverTakenForIt() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String client = List.of("lua", "127.0.0.1:1", "[::1]:50000", "unix:/run/a b.sock")
                    .get(seed % 4);
            List<String> command = Stream.generate(() -> random.ints(random.nextInt(8), 0, 256)
                            .mapToObj(Character::toString)
                            .collect(Collectors.joining()))
                    .limit(1 + random.nextInt(4))
                    .toList();
            String line = command.stream()
                    .map(Quoting::quote)
                    .collect(Collectors.joining(" ", "1700000000.012345 [3 " + client + "] ", ""));
            Optional<MonitorLine> whole = Optional.of(new MonitorLine(1_700_000_000_012L, 3, client, command));

            assertEquals(whole, MonitorLine.parse(line), "seed " + seed);
            for (int end = 0; end < line.length(); end++) {
                assertNotEquals(whole, MonitorLine.parse(line.substring(0, end)), "seed " + seed);
            }
        }
    }
}

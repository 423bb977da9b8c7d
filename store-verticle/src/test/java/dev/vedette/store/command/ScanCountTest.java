package dev.vedette.store.command;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.wire.resp.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients size their pages and batches by COUNT, so a scan must not return many more elements. */
class ScanCountTest {

    private static final int COUNT = 100;

    /** The hash seed is random. This is more than seven standard deviations above COUNT. */
    private static final int PAGE_MAX = 175;

    private final MemoryClient client = new MemoryServer("save \"\"").client();

    @ParameterizedTest
    @CsvSource({"SET # v, SCAN, 1", "HSET k # v, HSCAN k, 2", "SADD k #, SSCAN k, 1", "ZADD k 1 #, ZSCAN k, 2"})
    void pagesAreCloseToCountAtEveryTableSize(String add, String scan, int repliesPerElement) {
        for (int size = 1; size <= 4000; size++) {
            client.command(add.replace("#", "m" + size).split(" "));
            // A listpack is returned whole.
            if (size > 512 && size % 100 == 0) {
                assertEquals(size, scanAll(scan, repliesPerElement).size());
            }
        }
    }

    private Set<String> scanAll(String scan, int repliesPerElement) {
        Set<String> seen = new HashSet<>();
        String cursor = "0";
        do {
            Reply reply = requireNonNull(client.command((scan + " " + cursor + " COUNT " + COUNT).split(" ")));
            cursor = requireNonNull(reply.elements().getFirst().text());
            List<Reply> page = reply.elements().getLast().elements();
            int size = page.size() / repliesPerElement;
            assertTrue(size <= PAGE_MAX && (size >= COUNT || cursor.equals("0")), "a page of " + size);
            for (int i = 0; i < page.size(); i += repliesPerElement) {
                assertTrue(seen.add(requireNonNull(page.get(i).text())), "an element was returned twice");
            }
        } while (!cursor.equals("0"));
        return seen;
    }
}

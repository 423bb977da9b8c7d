package dev.vedette.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The memory of a document, the cost of an update, and the cost to a server that does not use JSON. */
class JsonCostTest {

    private final JsonServer server = new JsonServer();

    private static String join(int count, IntFunction<String> entry) {
        return IntStream.range(0, count).mapToObj(entry).collect(Collectors.joining(","));
    }

    private static String records(int count) {
        return "{"
                + join(
                        count,
                        i -> "\"r" + i + "\":{\"name\":\"item " + i
                                + "\",\"tags\":[\"a\",\"b\"],\"price\":12.5,\"n\":1}")
                + "}";
    }

    @Test
    void aDocumentTakesAtMostTwiceItsText() {
        List<String> documents = List.of(
                records(16),
                records(16_000),
                "[" + join(100_000, i -> "0") + "]",
                "[" + join(10_000, i -> "\"" + "x".repeat(127) + "\"") + "]",
                "{" + join(400, i -> "\"" + Integer.toString(i, 36) + "\":0") + "}",
                "{" + join(40_000, i -> "\"" + Integer.toString(i, 36) + "\":0") + "}",
                "[" + join(20, i -> "[".repeat(127) + "\"" + "x".repeat(2100) + "\"" + "]".repeat(127)) + "]");
        for (String document : documents) {
            server.set(document);
            assertEquals(document, server.get());
            long bytes = Long.parseLong(server.text("MEMORY", "USAGE", "k"));
            assertTrue(
                    bytes > document.length() && bytes <= 2L * document.length(), bytes + " for " + document.length());
        }
    }

    /** Returns the bytes that one update allocates. An update copies all text that it rewrites. */
    private long allocatedByUpdate(String document) {
        server.set(document);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 10; i++) {
            server.server.takeChanges();
            long before = threads.getCurrentThreadAllocatedBytes();
            server.text("JSON.SET", "k", "$.r9.n", i);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            assertTrue(server.server.takeChanges().length < 64);
        }
        return least;
    }

    @Test
    void anUpdateCostsAboutTheSameInALargeDocument() {
        long small = allocatedByUpdate(records(16));
        long large = allocatedByUpdate(records(16_000));
        assertTrue(large < 2 * small, large + " bytes against " + small);
    }

    /** Runs one command on a server. Public because another class loader defines it. */
    public static final class Probe implements Consumer<String[]> {
        private final JsonServer server = new JsonServer();

        @Override
        public void accept(String[] command) {
            server.text((Object[]) command);
        }
    }

    @Test
    @SuppressWarnings("unchecked") // Probe's interface.
    void aServerLoadsTheImplementationOnFirstUse() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(new File(entry).toURI().toURL());
        }
        Set<String> loaded = new ConcurrentSkipListSet<>();
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                    @Override
                    protected Class<?> findClass(String name) throws ClassNotFoundException {
                        if (name.matches(".*\\.(vedette\\.json|jackson|re2j)\\..*")) {
                            loaded.add(name.substring(name.lastIndexOf('.') + 1));
                        }
                        return super.findClass(name);
                    }
                }) {
            var probe = (Consumer<String[]>)
                    loader.loadClass(Probe.class.getName()).getConstructor().newInstance();
            probe.accept(new String[] {"SET", "a", "1"});
            assertEquals(
                    new TreeSet<>(
                            Set.of("JsonExtension", "JsonCommands", "JsonType", "JsonCostTest$Probe", "JsonServer")),
                    loaded);
            probe.accept(new String[] {"JSON.SET", "k", "$", "1"});
            assertTrue(loaded.contains("JsonFactory"), loaded::toString);
            assertFalse(loaded.contains("Pattern"), loaded::toString);
        }
    }
}

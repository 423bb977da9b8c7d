package dev.vedette.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.extension.JsonDocument;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The view that other extensions have of a document. */
class JsonDocumentTest {

    private static List<String> select(JsonDocument document, String path) {
        return document.select(path).stream()
                .map(text -> new String(text, UTF_8))
                .toList();
    }

    /** The paddings give a document in an array, in a blob and in a tree. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1000, 100_000})
    void aPinnedDocumentSelectsItsOldValues(int padding) {
        MemoryServer server = new MemoryServer();
        MemoryClient client = server.client();
        client.command("JSON.SET", "k", "$", "{\"a\":[1,\"x\"],\"pad\":\"" + "p".repeat(padding) + "\"}");
        Object entry = server.store.dataset.keyspace.database(0).peekRaw(new byte[] {'k'}, 0, 1);
        JsonValue document = assertInstanceOf(JsonValue.class, Entries.value(Objects.requireNonNull(entry)));
        try (ValueMemory.Pin _ = document.pin()) {
            client.command("JSON.SET", "k", "$.a[0]", "2");
            client.command("DEL", "k");
            assertEquals(List.of("1", "\"x\""), select(document, "$.a[*]"));
            assertEquals(List.of("[1,\"x\"]"), select(document, ".a"));
            assertEquals(List.of(), select(document, "$.missing"));
            assertThrows(IllegalArgumentException.class, () -> document.select("$.a["));
        }
        server.release();
    }

    @Test
    void pathsAreValidatedWithoutADocument() {
        JsonExtension extension = new JsonExtension();
        assertNull(extension.pathError("$.a[*].b"));
        assertNotNull(extension.pathError("$.a["));
        assertNotNull(extension.pathError(""));
    }
}

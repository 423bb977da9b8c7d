package dev.vedette.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Tests the spare capacity of a string that is appended to. */
class StringValueTest {

    private final StringValue string = new StringValue(new byte[8000]);

    @Test
    void oneAppendDoesNotDoubleIt() {
        append();
        assertTrue(string.array().length < 9000, string.array().length + " bytes");
    }

    @Test
    void compactionCopiesItOnlyForMuchSpareRoom() {
        append();
        int room = string.array().length;
        string.compact();
        assertEquals(room, string.array().length);
        string.ensureLength(room + 1);
        string.compact();
        assertEquals(room + 1, string.array().length);
    }

    @Test
    void manyAppendsCopyItRarely() {
        int copies = 0;
        while (string.length() < 1_000_000) {
            int room = string.array().length;
            append();
            copies += string.array().length == room ? 0 : 1;
        }
        assertTrue(copies <= 8, copies + " copies");
    }

    private void append() {
        string.write(string.length(), new byte[20], 0, 20);
    }
}

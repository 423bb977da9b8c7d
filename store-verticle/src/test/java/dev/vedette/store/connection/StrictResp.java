package dev.vedette.store.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** A RESP parser that shares no code with the product, and accepts no stray byte. */
final class StrictResp {

    private StrictResp() {}

    /** Returns a scalar as its type and text, and an aggregate as a list of its type and elements. */
    static Object read(InputStream in) throws IOException {
        String line = line(in);
        assertTrue(!line.isEmpty() && "+-:_,$=*%~".indexOf(line.charAt(0)) >= 0, "not the start of a value");
        char type = line.charAt(0);
        if ("$=*%~".indexOf(type) < 0) {
            return line;
        }
        int count = Integer.parseInt(line.substring(1));
        if (count == -1) {
            return "null";
        }
        if (type == '$' || type == '=') {
            String text = new String(in.readNBytes(count), ISO_8859_1);
            assertEquals(0, line(in).length(), "bytes after a string");
            return type + text;
        }
        List<Object> tree = new ArrayList<>(List.of(type));
        for (int i = 0; i < (type == '%' ? 2 * count : count); i++) {
            tree.add(read(in));
        }
        return tree;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\r'; c = in.read()) {
            assertTrue(c >= ' ', "an unfinished line");
            line.append((char) c);
        }
        assertEquals('\n', in.read());
        return line.toString();
    }
}

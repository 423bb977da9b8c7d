package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.syntax.ConfigLines.Line;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigLinesTest {

    private static final List<Line> THREE = List.of(new Line(1, "port 1"), new Line(2, ""), new Line(3, "# end"));

    @Test
    void takesEveryKindOfLineEnd() throws UnreadableTextException {
        assertEquals(THREE, ConfigLines.of("port 1\n\n# end", 1));
        assertEquals(THREE, ConfigLines.of("\tport 1 \r\n\r\n# end", 1));
        assertEquals(THREE, ConfigLines.of("port 1\r\r# end", 1));
        assertEquals(List.of(new Line(7, "a"), new Line(8, "")), ConfigLines.of("a\n", 7));
        assertEquals(List.of(new Line(1, "")), ConfigLines.of("", 1));
    }

    @Test
    void skipsTheMarkOfUtf8() throws UnreadableTextException {
        assertEquals(List.of(new Line(1, "port 1")), ConfigLines.of("\u00ef\u00bb\u00bfport 1", 1));
    }

    @Test
    void namesWhatCannotBeRead(@TempDir Path folder) throws IOException {
        for (Charset wide : List.of(
                StandardCharsets.UTF_16,
                StandardCharsets.UTF_16LE,
                StandardCharsets.UTF_16BE,
                StandardCharsets.UTF_32,
                Charset.forName("x-UTF-16LE-BOM"))) {
            Path file = Files.write(folder.resolve("redis.conf"), "port 1\nbind 127.0.0.1\n".getBytes(wide));
            assertEquals(
                    "line 1 looks like UTF-16; save the file as UTF-8",
                    assertThrows(UnreadableTextException.class, () -> ConfigLines.read(file))
                            .getMessage(),
                    wide.name());
        }
        assertEquals(
                "line 12 contains a NUL byte",
                assertThrows(UnreadableTextException.class, () -> ConfigLines.of("port 1\n\nrequirepass a\0b\n", 10))
                        .getMessage());
    }

    @Property
    void noByteIsLostBetweenLineEnds(@ForAll @Size(max = 9) List<@CharRange(from = 1, to = 255) String> texts)
            throws UnreadableTextException {
        List<String> lines = texts.stream()
                .map(text -> "x" + text.replace('\n', 'n').replace('\r', 'r') + "x")
                .toList();
        List<Line> read = ConfigLines.of(String.join("\r\n", lines) + "\n", 1);
        assertEquals(
                lines.isEmpty() ? List.of("") : lines,
                read.subList(0, read.size() - 1).stream().map(Line::text).toList());
    }
}

package dev.vedette.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class ProcessWordsTest {

    @Test
    void leavesAloneWhatEveryLocaleCanName() {
        List<String> command = List.of("printf", "%s", "a 'b' $c");
        assertSame(command, ProcessWords.of(command));
    }

    @Property(tries = 60)
    void theProgramGetsTheBytes(@ForAll @Size(max = 5) List<@CharRange(from = 1, to = 255) String> words)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("/usr/bin/printf", "%s\\0", "B\u00fcro\n"));
        command.addAll(words);
        Process process = new ProcessBuilder(ProcessWords.of(command)).start();
        String printed = ByteText.of(process.getInputStream().readAllBytes());
        assertEquals(
                "B\u00fcro\n\0"
                        + String.join(
                                "", words.stream().map(word -> word + "\0").toList()),
                printed);
    }
}

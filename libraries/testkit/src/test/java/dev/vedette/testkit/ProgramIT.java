package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramIT {

    @Test
    void passesArgumentsInputAndEnvironmentAndReturnsTheResult() throws IOException {
        Program program = Program.shell("cat; echo \"$3 $NAME\" >&2; exit 7", 1, List.of("two", "a b"))
                .env("NAME", "value")
                .input("input");
        assertEquals(new Program.Result(7, "input", "a b value\n"), program.run());
        assertThrows(AssertionError.class, program::output);
    }

    @Test
    void aWaitEndsWhenTheProcessExits(@TempDir Path directory) throws IOException {
        try (RunningProgram program =
                Program.of("echo", "goodbye").in(directory).start()) {
            AssertionError failure = assertThrows(AssertionError.class, () -> program.awaitOutput("ready"));
            assertTrue(String.valueOf(failure.getMessage()).endsWith("has exited:\ngoodbye\n"), failure.getMessage());
        }
    }
}

package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NeedIT {

    @Test
    void anotherVersionOfRedisIsReportedAndFailsOnlyAStrictRun(@TempDir Path checkout) throws IOException {
        Path scripts = Files.createDirectory(checkout.resolve("scripts"));
        Path needs = Files.copy(Checkout.file("scripts/needs.sh"), scripts.resolve("needs.sh"));
        Program.shell("""
                printf '#!/bin/sh\\necho "Redis v=$VERSION"\\n' > redis-server
                chmod +x redis-server
                for name in sentinel cli benchmark check-rdb check-aof; do ln -s redis-server redis-$name; done
                """).in(scripts).output();
        Program require =
                Program.of(needs, "require", "redis", "SomeIT").env("PATH", scripts + ":" + System.getenv("PATH"));
        Program strictReport = Program.of(needs, "report").env("VEDETTE_RUN_ALL", "1");

        assertEquals(0, require.env("VERSION", "7.0.15").run().status());
        assertEquals(0, strictReport.run().status());

        assertEquals(1, require.env("VERSION", "8.2.1").run().status());
        assertEquals(1, strictReport.run().status());
        String report = Program.of(needs, "report").env("VEDETTE_RUN_ALL", "").output();
        assertTrue(report.matches("(?s).*Redis 7.0.*make tools.*SomeIT\n"), report);
    }

    /** A test that is skipped in another way would be missing from the report, and pass in CI. */
    @Test
    void noTestIsSkippedInAnotherWay() throws IOException {
        String skips = "^import (static )?(org|net)\\..*\\.(Assumptions|Disabled|Enabled)";
        String files = Program.shell("grep -rlE \"$1\" */src/test/java */*/src/test/java", skips)
                .in(Checkout.file(""))
                .output();
        assertEquals("libraries/testkit/src/test/java/dev/vedette/testkit/Need.java\n", files);
    }
}

package dev.vedette.store.family.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.MemoryServer;
import dev.vedette.store.config.FatalConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users of the configuration file and of the files that it includes. */
class UserLinesTest {

    @TempDir
    Path folder;

    private MemoryServer including(String... lines) throws IOException {
        Files.writeString(
                folder.resolve("inc.conf"), "user app on >secret ~app:* +@all\nuser default on nopass ~* +@all\n");
        return new MemoryServer(java.util.stream.Stream.concat(
                        java.util.stream.Stream.of("include " + folder.resolve("inc.conf")),
                        java.util.Arrays.stream(lines))
                .toArray(String[]::new));
    }

    @Test
    void usersOfAnIncludedFileAreNotWrittenAgain() throws IOException {
        MemoryServer server = including("user other on nopass");
        assertEquals(
                List.of("other on nopass sanitize-payload resetchannels -@all"),
                server.store.users.describeForRewrite());
    }

    @Test
    void aChangeOfSuchAUserIsWrittenAndCounts() throws IOException {
        MemoryServer server = including();
        server.client().command("ACL", "SETUSER", "app", "resetpass", ">fresh");
        String changed = server.store.users.describeForRewrite().getFirst();
        assertTrue(changed.startsWith("app on "), changed);
        MemoryServer again = including("user " + changed);
        assertEquals(
                server.store.users.acl().describe(), again.store.users.acl().describe());
        assertEquals(List.of(changed), again.store.users.describeForRewrite());
    }

    @Test
    void whoWasRemovedCannotLogInAfterARestart() throws IOException {
        MemoryServer server = including();
        server.client().command("ACL", "DELUSER", "app");
        List<String> lines = server.store.users.describeForRewrite();
        assertEquals(1, lines.size());
        MemoryServer again = including("user " + lines.getFirst());
        assertTrue(
                String.valueOf(again.client().command("AUTH", "app", "secret")).contains("WRONGPASS"));
    }

    @Test
    void aFileDeclaresAUserOnce() {
        IllegalArgumentException refused =
                assertThrows(IllegalArgumentException.class, () -> including("user twice on", "user twice off"));
        FatalConfigException cause = assertInstanceOf(FatalConfigException.class, refused.getCause());
        assertTrue(cause.text().contains("Duplicate user found"));
    }
}

package dev.vedette.console.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.api.Role;
import dev.vedette.testkit.filesystem.StoredFileContract;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersFileTest {

    private static final String HASH = Account.DECOY.hash();

    @TempDir
    Path directory;

    @Test
    void aChangeKeepsCommentsAndEditsByHand() throws IOException {
        Path file = directory.resolve("users");
        UsersFile users = new UsersFile(file);
        users.put(new Account("ann", Role.ADMINISTRATOR, HASH));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        Files.writeString(file, "# night shift\n小明 viewer " + HASH + "\n", StandardOpenOption.APPEND);

        users.update("小明", old -> new Account(old.name(), Role.OPERATOR, old.hash()));
        assertThrows(IllegalArgumentException.class, () -> users.remove("ann"), "the last administrator");

        assertEquals(
                List.of("ann administrator " + HASH, "# night shift", "小明 operator " + HASH), Files.readAllLines(file));
    }

    @Test
    void aDiskFaultIsReportedAndKeepsTheUsers() throws IOException {
        StoredFileContract.check(
                directory,
                (disk, version) -> new UsersFile(disk.resolve("new/users"))
                        .put(new Account("user" + version, Role.ADMINISTRATOR, HASH)),
                disk -> {
                    UsersFile users = new UsersFile(disk.resolve("new/users"));
                    users.reload();
                    return List.copyOf(users.all());
                });
    }

    @Test
    void aDamagedFileIsReadWholeOrNotAtAllAndNeverQuoted() throws IOException {
        Path file = directory.resolve("users");
        String sound = "ann administrator " + HASH + "\nbob viewer " + HASH + "\n";
        UsersFile users = new UsersFile(file);
        int refused = 0;
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            byte[] bytes = sound.getBytes(StandardCharsets.UTF_8);
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            Files.write(file, bytes);
            List<Account> before = List.copyOf(users.all());
            try {
                users.reload();
                users.find("bob").ifPresent(bob -> assertEquals(Role.VIEWER, bob.role()));
            } catch (IOException e) {
                refused++;
                String message = String.valueOf(e.getMessage());
                assertTrue(
                        message.startsWith(file + ", line ") && !message.contains("AAAA"),
                        "seed " + seed + ": " + message);
                assertEquals(before, List.copyOf(users.all()), "seed " + seed);
            }
        }
        assertTrue(refused > 100 && refused < 500, "refused " + refused);
    }

    @Test
    void aByteOrderMarkIsIgnoredAndUtf16IsRefusedByName() throws IOException {
        Path file = Files.writeString(directory.resolve("users"), "\ufeffann administrator " + HASH + "\r\n");
        UsersFile users = new UsersFile(file);
        users.put(new Account("bob", Role.VIEWER, HASH));
        assertEquals(
                List.of("ann", "bob"), users.all().stream().map(Account::name).toList());
        Files.writeString(file, "ann administrator " + HASH, StandardCharsets.UTF_16LE);
        assertTrue(String.valueOf(assertThrows(IOException.class, users::reload).getMessage())
                .contains("UTF-16"));
    }
}

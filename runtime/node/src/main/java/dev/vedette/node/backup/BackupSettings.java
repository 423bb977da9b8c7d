package dev.vedette.node.backup;

import dev.vedette.archive.Archive;
import dev.vedette.archive.Location;
import dev.vedette.archive.ObjectStore;
import dev.vedette.controller.node.Refusal;
import dev.vedette.file.FileErrors;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks and reads the group's settings for the continuous backup. */
public final class BackupSettings {
    private static final String DEFAULT_RETENTION = "7d";
    private static final Duration RETENTION_MIN = Duration.ofSeconds(10);
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,6})([smhd])");

    private BackupSettings() {}

    public static boolean has(String name) {
        return name.equals(Group.BACKUP_TO) || name.equals(Group.BACKUP_RETENTION);
    }

    /** Throws a {@link Refusal} unless the value is valid and, for a target, this host can write, list and delete there. Blocks. */
    public static void check(String name, String value, String groupId) {
        try {
            if (name.equals(Group.BACKUP_RETENTION)) {
                parseRetention(value);
            } else {
                probe(location(value), groupId);
            }
        } catch (IllegalArgumentException invalid) {
            throw new Refusal(invalid.getMessage() + ".");
        } catch (IOException unusable) {
            throw new Refusal(
                    ByteText.encode("This node cannot use the target: " + FileErrors.describe(unusable) + "."));
        }
    }

    private static void probe(Location location, String groupId) throws IOException {
        if (location instanceof Location.Directory(Path path) && !path.isAbsolute()) {
            throw new IllegalArgumentException("Specify an absolute path, which exists on every host");
        }
        Path empty = Files.createTempFile("vedette-probe", null);
        try (ObjectStore store = location.open()) {
            new Archive(store, groupId).probe(empty);
        } finally {
            Files.delete(empty);
        }
    }

    static Location location(String setting) {
        return Location.parse(ByteText.decode(setting));
    }

    static Duration retention(Group group) {
        return parseRetention(group.settings().directives().getOrDefault(Group.BACKUP_RETENTION, DEFAULT_RETENTION));
    }

    private static Duration parseRetention(String text) {
        Matcher amount = AMOUNT.matcher(text);
        Duration retention =
                amount.matches() ? Duration.parse((amount.group(2).equals("d") ? "P" : "PT") + text) : Duration.ZERO;
        if (retention.compareTo(RETENTION_MIN) < 0) {
            throw new IllegalArgumentException(
                    "The retention is a number with s, m, h or d, such as 7d, and at least 10s");
        }
        return retention;
    }
}

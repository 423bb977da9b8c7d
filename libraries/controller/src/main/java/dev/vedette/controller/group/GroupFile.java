package dev.vedette.controller.group;

import dev.vedette.controller.Platform;
import dev.vedette.file.Disk;
import dev.vedette.file.FileErrors;
import dev.vedette.topology.MapJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * The file with a sentinel's {@link KnownMaps} for one master.
 *
 * @param address the address that this sentinel last announced, or empty
 */
public record GroupFile(String address, KnownMaps maps) {
    /** An unreadable file counts as empty, because the nodes and the other sentinels have the maps too. */
    public static GroupFile read(Platform platform, Path path) {
        try {
            String text = platform.disk().read(path);
            if (text != null) {
                return parse(platform.disk(), path, text);
            }
        } catch (IOException failure) {
            platform.warn("Cannot read " + path + ": " + FileErrors.describe(failure)
                    + ". This sentinel will read the map from the servers instead");
        }
        return new GroupFile("", KnownMaps.NONE);
    }

    private static GroupFile parse(Disk disk, Path path, String text) throws IOException {
        try {
            return MapJson.read(text, GroupFile.class);
        } catch (IllegalArgumentException damaged) {
            Path kept = Path.of(path + ".damaged");
            disk.write(kept, text);
            throw new IOException("it is damaged (" + damaged.getMessage() + ") and was copied to " + kept, damaged);
        }
    }

    public void write(Disk disk, Path path) throws IOException {
        disk.createDirectories(Objects.requireNonNull(path.getParent()));
        disk.replace(path, MapJson.write(this) + "\n");
    }
}

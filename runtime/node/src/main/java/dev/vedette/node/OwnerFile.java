package dev.vedette.node;

import dev.vedette.controller.Platform;
import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.topology.MapJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A node's {@code node.json}, which names the group and the host of its directory. All methods block. */
record OwnerFile(Path path, Platform platform) {

    static OwnerFile in(Path directory, Platform platform) {
        return new OwnerFile(directory.resolve("node.json"), platform);
    }

    boolean exists() {
        return Files.exists(path);
    }

    /** Returns null if the file is missing or empty. */
    @Nullable
    DirectoryOwner read() throws IOException {
        return GroupCopy.read(path, json -> MapJson.read(json, DirectoryOwner.class));
    }

    void write(DirectoryOwner owner) throws IOException {
        platform.disk().replace(path, MapJson.write(owner) + "\n");
    }
}

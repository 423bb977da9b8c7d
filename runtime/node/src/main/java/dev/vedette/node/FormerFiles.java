package dev.vedette.node;

import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.topology.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** The files in which release 7b429bc5 has stored a group. They are read until the map has adopted it. All methods block. */
record FormerFiles(Path mode, Path settingsFile) {

    static FormerFiles in(Path directory) {
        return new FormerFiles(directory.resolve("group.conf"), directory.resolve("group-settings.json"));
    }

    /** Returns the owner of a member's directory that has no {@link OwnerFile}. */
    DirectoryOwner owner(SentinelSettings sentinel, Peers peers) throws IOException {
        boolean asynchronous = Files.exists(mode) && Files.readAllLines(mode).contains("write-quorum off");
        String host = sentinel.announceIp().isEmpty() ? peers.self() : Peers.normalize(sentinel.announceIp());
        return new DirectoryOwner(
                "", host, peers.hosts(), asynchronous ? Map.of(Group.WRITE_QUORUM, "off") : Map.of(), false, false);
    }

    FormerSettings settings() throws IOException {
        return Objects.requireNonNullElse(GroupCopy.read(settingsFile, FormerSettings::parse), FormerSettings.NONE);
    }

    void delete() throws IOException {
        Files.deleteIfExists(mode);
        Files.deleteIfExists(settingsFile);
    }
}

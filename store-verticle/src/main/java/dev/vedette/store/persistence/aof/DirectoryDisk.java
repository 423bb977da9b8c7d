package dev.vedette.store.persistence.aof;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.FileErrors;
import dev.vedette.file.Fsync;
import dev.vedette.file.PortableFiles;
import dev.vedette.file.PrivateFiles;
import dev.vedette.store.platform.thread.Scheduling;
import dev.vedette.syntax.BytePath;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/** A {@link AofDisk} backed by a real directory. Every exception names the affected path. */
final class DirectoryDisk implements AofDisk {

    private final Path directory;

    DirectoryDisk(Path directory) {
        this.directory = directory;
    }

    Path path(String name) {
        return BytePath.resolve(directory, name);
    }

    @Override
    public void createDirectory() throws IOException {
        PrivateFiles.createDirectories(directory);
    }

    @Override
    public boolean has(String name) {
        return !Files.notExists(path(name)); // an inaccessible file must cause an error, not count as missing
    }

    @Override
    public long size(String name) throws IOException {
        return Files.size(path(name));
    }

    /** Combines the inode number with the creation time, because file systems reuse inode numbers. */
    @Override
    public String fileId(String name) throws IOException {
        FileTime created = (FileTime) Files.getAttribute(path(name), "creationTime");
        String inode = PortableFiles.inode(path(name));
        return inode.isEmpty() ? "" : inode + "-" + created.toMillis();
    }

    @Override
    public byte[] read(String name) throws IOException {
        return Files.readAllBytes(path(name));
    }

    @Override
    public File open(String name, boolean empty) throws IOException {
        FileChannel channel = empty
                ? PrivateFiles.open(path(name), CREATE, WRITE, TRUNCATE_EXISTING)
                : PrivateFiles.open(path(name), CREATE, WRITE);
        channel.position(channel.size());
        return new OpenFile(path(name), channel);
    }

    private record OpenFile(Path path, FileChannel channel) implements File {
        @Override
        public void append(ByteBuffer bytes) throws IOException {
            try {
                AtomicFile.writeFully(channel, bytes);
            } catch (IOException e) {
                throw FileErrors.at(path, e);
            }
        }

        @Override
        public void overwrite(ByteBuffer bytes) throws IOException {
            try {
                for (long position = 0; bytes.hasRemaining(); ) {
                    position += channel.write(bytes, position);
                }
            } catch (IOException e) {
                throw FileErrors.at(path, e);
            }
        }

        @Override
        public void truncate(long length) throws IOException {
            try {
                channel.truncate(length).position(length);
            } catch (IOException e) {
                throw FileErrors.at(path, e);
            }
        }

        @Override
        public void force() throws IOException {
            try {
                channel.force(false);
            } catch (IOException e) {
                throw FileErrors.at(path, e);
            }
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        PortableFiles.replace(path(from), path(to));
    }

    /** Freeing a large file's blocks takes tenths of a second and happens at the last close, so another thread closes it. */
    @Override
    public void delete(String name) throws IOException {
        PortableFiles.deleteLazily(
                path(name),
                held -> Thread.ofPlatform().daemon().name("vedette-unlink").start(() -> close(held)));
    }

    private static void close(FileChannel deleted) {
        Scheduling.yieldToOthers();
        try {
            deleted.close();
        } catch (IOException ignored) {
            // Nothing was written, and the file descriptor is released in any case.
        }
    }

    @Override
    public void forceDirectory() throws IOException {
        try {
            Fsync.path(directory);
        } catch (IOException e) {
            throw FileErrors.at(directory, e);
        }
    }
}

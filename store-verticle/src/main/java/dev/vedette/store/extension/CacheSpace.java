package dev.vedette.store.extension;

import java.nio.file.Path;

/**
 * The place for files that an extension can rebuild from the dataset.
 *
 * @param directory belongs to this extension and this server's data files; it may not exist
 * @param writable false for a server without persistence
 * @param reservedBytes the disk space that must stay free for the data files
 * @param rewrites changes whenever the data files have dropped their deleted values, which a cache must then erase too
 */
public record CacheSpace(Path directory, boolean writable, long reservedBytes, long rewrites) {}

package dev.vedette.tools.transfer.keep;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.RdbExcerpt;
import dev.vedette.tools.disk.Staging;
import dev.vedette.tools.servers.BackupManifest;
import dev.vedette.tools.servers.FunctionLibraries;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.destination.Changes;
import dev.vedette.tools.transfer.destination.Changes.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Limits the restore of a {@link SafetyBackup} to the {@link Changes} of its transfer. */
public record Undo(Changes changes) {

    /** Returns the commands with which the Copy step removes the transfer's data. */
    public List<byte[][]> deletions(byte[][] flush, boolean hasSearchIndexes) {
        List<List<String>> named = new ArrayList<>();
        changes.names(Kind.LIBRARY).forEach(name -> named.add(List.of("FUNCTION", "DELETE", name)));
        if (hasSearchIndexes) {
            changes.names(Kind.ALIAS).forEach(name -> named.add(List.of("FT.ALIASDEL", name)));
            changes.names(Kind.INDEX).forEach(name -> named.add(List.of("FT.DROPINDEX", name)));
        }
        List<byte[][]> commands =
                new ArrayList<>(named.stream().map(ByteText::bytes).toList());
        for (String database : changes.names(Kind.DATABASE)) {
            // Database 0 comes first, and needs no permission for SELECT.
            if (!database.equals("0")) {
                commands.add(ServerConnections.utf8("SELECT", database));
            }
            // A flush would also drop the indexes of other applications.
            commands.add(hasSearchIndexes ? ServerConnections.utf8("SCAN", "0") : flush);
        }
        return commands;
    }

    /** Returns the changed databases and libraries of the files. */
    public List<BackupManifest.Part> select(List<BackupManifest.Part> parts, Staging excerpts) throws ToolException {
        List<String> databases = changes.names(Kind.DATABASE);
        List<String> libraries = changes.names(Kind.LIBRARY);
        List<BackupManifest.Part> selected = new ArrayList<>();
        try {
            for (BackupManifest.Part part : parts) {
                part.requireRecordedSize();
                Path file = excerpts.file(selected.size() + ".rdb");
                RdbExcerpt changed = new RdbExcerpt(
                        database -> databases.contains(Integer.toString(database)),
                        code -> libraries.contains(FunctionLibraries.nameOf(code)));
                boolean shorter = changed.write(part.file(), file);
                selected.add(shorter ? new BackupManifest.Part(file, part.slots(), Files.size(file)) : part);
            }
            return selected;
        } catch (IOException failure) {
            throw ToolException.failed("cannot copy the changed part of the backup to TMPDIR", failure);
        }
    }
}

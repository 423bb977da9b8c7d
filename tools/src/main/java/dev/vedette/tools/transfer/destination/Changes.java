package dev.vedette.tools.transfer.destination;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.FunctionLibraries;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The databases, function libraries, search indexes and aliases that a transfer has changed. Each is listed in the target's
 * backups before it is changed, so that the list is complete after SIGKILL too. Thread-safe.
 */
public final class Changes {

    /** The kinds of named things. */
    public enum Kind {
        DATABASE,
        LIBRARY,
        INDEX,
        ALIAS
    }

    private final SortedSet<String> lines = new TreeSet<>();
    private final List<Path> files = new ArrayList<>();

    public static Changes read(Path backup) throws ToolException {
        try {
            Changes changes = new Changes();
            Path file = backup.resolve(ChangesFile.NAME);
            changes.lines.addAll(ChangesFile.parse(file, ByteText.of(Files.readAllBytes(file))));
            return changes;
        } catch (IOException failure) {
            throw ToolException.failed("--undo needs the backup that a transfer has taken of its target", failure);
        }
    }

    public synchronized void keepIn(Path backup) throws IOException {
        Path file = backup.resolve(ChangesFile.NAME);
        ChangesFile.write(file, lines);
        files.add(file);
    }

    /** Records the subject of a command that is about to be sent to all masters. */
    public void record(byte[][] command) throws ToolException {
        String subject = command.length > 1 ? ByteText.of(command[1]) : "";
        String last = ByteText.of(command[command.length - 1]);
        switch (ByteText.of(command[0])) {
            case "FUNCTION" -> add(Kind.LIBRARY, subject.equals("LOAD") ? FunctionLibraries.nameOf(last) : last);
            case "FT.CREATE", "FT.DROPINDEX" -> add(Kind.INDEX, subject);
            case "FT.ALIASADD", "FT.ALIASDEL" -> add(Kind.ALIAS, subject);
            default -> {}
        }
    }

    /** Records the source's databases and libraries in advance, so that undoing an interrupted run also undoes its retry. */
    public void expect(Demands source) throws ToolException {
        for (int database : source.databases()) {
            recordDatabase(database);
        }
        for (String code : source.libraries()) {
            add(Kind.LIBRARY, FunctionLibraries.nameOf(code));
        }
    }

    public void recordDatabase(int number) throws ToolException {
        add(Kind.DATABASE, Integer.toString(number));
    }

    private synchronized void add(Kind kind, String name) throws ToolException {
        String line = kind + " " + URLEncoder.encode(name, StandardCharsets.ISO_8859_1);
        if (lines.contains(line)) {
            return;
        }
        SortedSet<String> extended = new TreeSet<>(lines);
        extended.add(line);
        for (Path file : files) {
            try {
                ChangesFile.write(file, extended);
            } catch (NoSuchFileException deleted) {
                // The operator no longer needs this backup.
            } catch (IOException failure) {
                throw ToolException.failed("cannot write " + file, failure);
            }
        }
        lines.add(line);
    }

    public synchronized List<String> names(Kind kind) {
        return lines.stream()
                .filter(line -> line.startsWith(kind + " "))
                .map(line -> URLDecoder.decode(line.substring(line.indexOf(' ') + 1), StandardCharsets.ISO_8859_1))
                .toList();
    }
}

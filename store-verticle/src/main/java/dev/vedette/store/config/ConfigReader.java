package dev.vedette.store.config;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ConfigLines;
import dev.vedette.syntax.PathGlob;
import dev.vedette.syntax.UnreadableTextException;
import dev.vedette.syntax.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads configuration text line by line into a {@link ServerConfig}, following {@code include}. */
final class ConfigReader {

    private static final int MAX_INCLUDE_DEPTH = 64;

    private final ServerConfig config;
    private int depth;

    ConfigReader(ServerConfig config) {
        this.config = config;
    }

    /** Reads the file, if any, and then the additional text, whose line numbers continue from the file's. */
    void read(@Nullable Path file, String more) throws FatalConfigException {
        List<ConfigLines.Line> lines = new ArrayList<>();
        if (file != null) {
            lines.addAll(linesOf(file, BytePath.text(file)));
        }
        try {
            lines.addAll(ConfigLines.of(more, lines.size() + 1));
        } catch (UnreadableTextException unreadable) {
            throw FatalConfigException.logged("Fatal error, can't read config from stdin: " + unreadable.getMessage());
        }
        readLines(lines);
    }

    private void readLines(List<ConfigLines.Line> lines) throws FatalConfigException {
        for (ConfigLines.Line line : lines) {
            if (line.isDirective()) {
                readLine(line.number(), line.text());
            }
        }
        String logfile = config.getString("logfile");
        if (!logfile.isEmpty() && !config.isForTool()) {
            checkLogFile(config.getPath("logfile"));
        }
        if (config.getBool("cluster-enabled") && config.master() != null) {
            throw FatalConfigException.whole("replicaof directive not allowed in cluster mode");
        }
    }

    private static void checkLogFile(Path logfile) throws FatalConfigException {
        try {
            Files.newOutputStream(logfile, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
        } catch (IOException e) {
            throw FatalConfigException.whole("Can't open the log file: " + ConfigurationFile.reason(e));
        }
    }

    private void readLine(int number, String text) throws FatalConfigException {
        List<String> words = Words.split(text);
        if (words == null) {
            throw FatalConfigException.atLine(number, text, "Unbalanced quotes in configuration line");
        }
        if (words.isEmpty()) {
            return;
        }
        words.set(0, ByteText.lower(words.getFirst()));
        Directive directive = Directives.find(words.getFirst());
        if (directive != null) {
            String refusal = readDirective(directive, words);
            if (refusal != null) {
                throw FatalConfigException.atLine(number, text, refusal);
            }
        } else if (!(Directives.OBSOLETE.contains(words.getFirst()) && words.size() == 2)) {
            readOther(new ConfigLine(number, text, words, depth > 0));
        }
    }

    private @Nullable String readDirective(Directive directive, List<String> words) {
        if (depth > 0) {
            config.addIncluded(directive);
        }
        return config.readDirective(directive, directive.split(words.subList(1, words.size())));
    }

    private void readOther(ConfigLine line) throws FatalConfigException {
        List<String> words = line.words();
        String name = words.getFirst();
        if (name.equals("include") && words.size() == 2) {
            include(line, words.get(1));
        } else if (name.equals("rename-command") && words.size() == 3) {
            config.addRenameLine(line);
        } else if (name.equals("user") && words.size() >= 2) {
            config.addUserLine(line);
        } else if (name.equals("loadmodule") && words.size() >= 2) {
            ModuleSettings.apply(config, line);
            config.addModuleLine(line);
        } else if (Directives.isModuleSetting(name)) {
            if (words.size() < 2) {
                throw line.refuse("Module config specified without value");
            }
            ModuleSettings.apply(config, line);
            config.addModuleLine(line);
        } else if (name.equals("sentinel")) {
            readSentinelLine(line);
        } else {
            throw line.refuse("Bad directive or wrong number of arguments");
        }
    }

    private void readSentinelLine(ConfigLine line) throws FatalConfigException {
        if (line.words().size() == 1) {
            return; // This is --sentinel from the command line, which was handled before parsing.
        }
        if (!config.isSentinel()) {
            throw line.refuse("sentinel directive while not in sentinel mode");
        }
        config.addSentinelLine(line);
    }

    /** Processes an {@code include}. A glob pattern may match no files, but a plain path must exist. */
    private void include(ConfigLine line, String path) throws FatalConfigException {
        if (depth >= MAX_INCLUDE_DEPTH) {
            throw line.refuse("include directives nested too deeply");
        }
        depth++;
        List<ConfigLines.Line> lines = new ArrayList<>();
        if (PathGlob.isPattern(path)) {
            for (Path match : PathGlob.files(config.directory(), path)) {
                lines.addAll(linesOf(match, BytePath.text(match)));
            }
        } else {
            lines.addAll(linesOf(config.resolve(path), path));
        }
        try {
            readLines(lines);
        } catch (FatalConfigException invalid) {
            throw config.isForTool()
                    ? FatalConfigException.logged("in the included file " + path + ": " + invalid.text())
                    : invalid;
        }
        depth--;
    }

    private static List<ConfigLines.Line> linesOf(Path file, String shownName) throws FatalConfigException {
        try {
            return ConfigLines.read(file);
        } catch (IOException e) {
            throw FatalConfigException.logged(
                    "Fatal error, can't open config file '" + shownName + "': " + ConfigurationFile.reason(e));
        }
    }
}

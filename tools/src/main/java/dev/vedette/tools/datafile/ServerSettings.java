package dev.vedette.tools.datafile;

import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.ShellWords;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.InvalidConfigException;
import dev.vedette.tools.host.ServerDirectives;
import dev.vedette.tools.host.ServerEngine;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe the server whose data files a command works on. */
public final class ServerSettings {

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The server's configuration file, for its directory, file names, number of databases and"
                    + " renamed commands.")
    private @Nullable Path file;

    @Option(names = "--dbfilename", paramLabel = "NAME", description = "As the directive. Default: dump.rdb")
    private @Nullable String dbFileName;

    @Option(names = "--appenddirname", paramLabel = "NAME", description = "As the directive. Default: appendonlydir")
    private @Nullable String appendDirName;

    @Option(names = "--appendfilename", paramLabel = "NAME", description = "As the directive. Default: appendonly.aof")
    private @Nullable String appendFileName;

    public boolean namesConfig() {
        return file != null;
    }

    public boolean namesDump() {
        return file != null || dbFileName != null;
    }

    public boolean namesAof() {
        return file != null || appendDirName != null || appendFileName != null;
    }

    /** The server's configuration. Without a file, any number of databases is allowed. */
    public ServerDirectives read() throws ToolException {
        String overrides = (file == null ? "databases " + Integer.MAX_VALUE + "\n" : "")
                + directive("dbfilename", dbFileName)
                + directive("appenddirname", appendDirName)
                + directive("appendfilename", appendFileName);
        try {
            return ServerEngine.get().readConfig(file, overrides, BytePath.workingDirectory());
        } catch (InvalidConfigException invalid) {
            throw ToolException.usage("invalid configuration" + (file == null ? "" : " in " + file) + ": "
                    + ByteText.decode(invalid.text()).strip());
        }
    }

    /** Returns the shell command that cuts the damaged tail of these files. It needs the same settings to find the same tail. */
    public String repairCommand(DataFiles files, boolean force) {
        return ShellWords.program("check")
                + (force ? "--fix --force " : "--fix ")
                + ShellWords.quote(files.path())
                + (file == null ? "" : " --config " + ShellWords.quote(file))
                + option("dbfilename", dbFileName)
                + option("appenddirname", appendDirName)
                + option("appendfilename", appendFileName);
    }

    private static String option(String name, @Nullable String value) {
        return value == null ? "" : " --" + name + " " + ShellWords.quote(value);
    }

    private static String directive(String name, @Nullable String value) {
        return value == null ? "" : name + " " + Quoting.quote(ByteText.encode(value)) + "\n";
    }
}

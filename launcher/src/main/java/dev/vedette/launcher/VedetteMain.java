package dev.vedette.launcher;

import dev.vedette.demo.DemoCommand;
import dev.vedette.file.BuildCommit;
import dev.vedette.launcher.config.RawArguments;
import dev.vedette.process.Version;
import dev.vedette.tools.backup.BackupCommand;
import dev.vedette.tools.check.CheckCommand;
import dev.vedette.tools.cli.CliCommand;
import dev.vedette.tools.cluster.ClusterCommand;
import dev.vedette.tools.convert.ConvertCommand;
import dev.vedette.tools.group.GroupCommand;
import dev.vedette.tools.transfer.ImportCommand;
import dev.vedette.tools.transfer.RestoreCommand;
import dev.vedette.training.aot.CachesCommand;
import dev.vedette.wire.resp.RedisVersion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/** {@code vedette}: the demo, status, group management, the forwarder, the client, cluster management, backup, restore, import, data file checks, conversion and AOT caches. */
@Command(
        name = "vedette",
        mixinStandardHelpOptions = true,
        versionProvider = VedetteMain.Versions.class,
        subcommands = {
            DemoCommand.class,
            NodeFlags.class,
            StatusCommand.class,
            GroupCommand.class,
            ForwardCommand.class,
            CliCommand.class,
            ClusterCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            ImportCommand.class,
            CheckCommand.class,
            ConvertCommand.class,
            CachesCommand.class
        },
        synopsisSubcommandLabel = "COMMAND",
        description = "Vedette, a Redis-compatible in-memory store with replication, Sentinel and a console.",
        footer = {"", "See also: vedette-server --help, vedette-sentinel --help, vedette-console --help."})
public final class VedetteMain implements Runnable {

    /** Instantiated by picocli. */
    VedetteMain() {}

    /** Runs a subcommand and exits with its status. */
    public static void main(String[] arguments) {
        GarbageLimit.start();
        ProcessEnd.exit(execute(arguments));
    }

    static int execute(String... arguments) {
        boolean cli = arguments.length > 0 && arguments[0].equals("cli");
        return cli
                ? CliCommand.execute(RawArguments.of(arguments))
                : RawArguments.execute(new VedetteMain(), arguments);
    }

    @Override
    public void run() {
        CommandLine.usage(this, System.out);
    }

    /** Provides the output of {@code --version}. */
    static final class Versions implements IVersionProvider {
        /** Instantiated by picocli. */
        Versions() {}

        @Override
        public String[] getVersion() {
            return new String[] {
                "Vedette " + Version.VEDETTE + ", as Redis " + RedisVersion.TEXT + ", commit "
                        + BuildCommit.CURRENT.describe()
            };
        }
    }
}

package dev.vedette.tools.group;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The subcommands of {@code vedette group} for an active group and its standby. */
final class StandbyCommands {
    private StandbyCommands() {}

    @Command(
            name = "switch",
            description = "Makes this standby the active group, and the active group its standby. No write is lost.")
    static final class Switch extends NodeRequest {
        @Override
        List<String> request() {
            return List.of("SWITCH");
        }
    }

    @Command(
            name = "promote",
            description =
                    "Makes this standby the active group, after the other one has been lost. Its last writes may be missing.")
    static final class Promote extends NodeRequest {
        @Option(names = "--force", description = "Also if the other group is reachable, or a full sync is unfinished.")
        private boolean force;

        @Override
        List<String> request() {
            return force ? List.of("PROMOTE", "FORCE") : List.of("PROMOTE");
        }
    }

    @Command(name = "unpair", description = "Makes the active group forget a standby that is gone for good.")
    static final class Unpair extends NodeRequest {
        @Override
        List<String> request() {
            return List.of("UNPAIR");
        }
    }
}

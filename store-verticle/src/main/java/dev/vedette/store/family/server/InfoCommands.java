package dev.vedette.store.family.server;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The INFO command. {@link InfoReport} builds the text. */
public final class InfoCommands {

    private static final List<String> DEFAULT = List.of(
            "server",
            "tls",
            "clients",
            "memory",
            "persistence",
            "stats",
            "replication",
            "cpu",
            "module_list",
            "errorstats",
            "cluster",
            "keyspace");

    private final InfoReport report;

    public InfoCommands(InfoReport report) {
        this.report = report;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(command("info", "Reports the server's state and statistics.")
                .group("server")
                .arity(-1)
                .flags(LOADING, STALE)
                .acl(DANGEROUS)
                .tips("nondeterministic_output", "request_policy:all_shards", "response_policy:special")
                .runs(this::info));
    }

    private void info(Call call) {
        Set<String> sections = new LinkedHashSet<>();
        for (int i = 1; i < call.argc(); i++) {
            sections.add(call.args().text(i).toLowerCase(Locale.ROOT));
        }
        if (sections.isEmpty() || sections.contains("default")) {
            sections.addAll(DEFAULT);
        }
        call.out().verbatim("txt", report.text(sections).getBytes(StandardCharsets.UTF_8));
    }
}

package dev.vedette.store.family.server;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.CommandTable;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.replication.role.Roles;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Endpoints;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryUse;
import dev.vedette.store.state.stats.CommandLogs;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.wire.tls.TlsInfo;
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

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final MemoryUse memoryUse;
    private final ServerStats stats;
    private final CommandLogs commandLogs;
    private final CommandTable<Command> commands;
    private final OtherServers otherServers;
    private final NodeFacts facts;
    private final Endpoints endpoints;
    private final Roles roles;
    private final Scripting scripting;
    private final Shutdown shutdown;

    public InfoCommands(
            Instance instance,
            Dataset dataset,
            ClientState clients,
            MemoryUse memoryUse,
            ServerStats stats,
            CommandLogs commandLogs,
            CommandTable<Command> commands,
            OtherServers otherServers,
            NodeFacts facts,
            Endpoints endpoints,
            Roles roles,
            Scripting scripting,
            Shutdown shutdown) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.memoryUse = memoryUse;
        this.stats = stats;
        this.commandLogs = commandLogs;
        this.commands = commands;
        this.otherServers = otherServers;
        this.facts = facts;
        this.endpoints = endpoints;
        this.roles = roles;
        this.scripting = scripting;
        this.shutdown = shutdown;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(command("info", "Reports the server's state and statistics.")
                .since("1.0.0")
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
        call.out().verbatim("txt", text(sections).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the text of INFO with CRLF line endings.
     *
     * @param sections lower-case section names, or the groups {@code default}, {@code all} and {@code everything};
     *     empty means {@code default}
     */
    private String text(Set<String> sections) {
        if (sections.contains("all") || sections.contains("everything")) {
            return new InfoReport(
                                    instance,
                                    dataset,
                                    clients,
                                    memoryUse,
                                    stats,
                                    commandLogs,
                                    commands,
                                    otherServers,
                                    facts,
                                    roles,
                                    scripting,
                                    shutdown,
                                    null)
                            .text()
                    + tlsSection("\r\n");
        }
        Set<String> wanted = new LinkedHashSet<>(sections);
        if (sections.isEmpty() || sections.contains("default")) {
            wanted.addAll(DEFAULT);
        }
        String text = new InfoReport(
                        instance,
                        dataset,
                        clients,
                        memoryUse,
                        stats,
                        commandLogs,
                        commands,
                        otherServers,
                        facts,
                        roles,
                        scripting,
                        shutdown,
                        wanted)
                .text();
        return wanted.contains("tls") ? text + tlsSection(text.isEmpty() ? "" : "\r\n") : text;
    }

    /** Returns Valkey's TLS section, which follows those of Redis, or an empty string if the process does not use TLS. */
    private String tlsSection(String separator) {
        StringBuilder fields = new StringBuilder();
        TlsInfo.fields(endpoints.encryption(), instance.clock.nowMillis())
                .forEach((name, value) ->
                        fields.append(name).append(':').append(value).append("\r\n"));
        return fields.isEmpty() ? "" : separator + "# TLS\r\n" + fields;
    }
}

package dev.vedette.store.family.server;

import static dev.vedette.store.command.AclCategory.DANGEROUS;
import static dev.vedette.store.command.Command.command;
import static dev.vedette.store.command.CommandFlag.LOADING;
import static dev.vedette.store.command.CommandFlag.STALE;

import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.ServerState;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.role.Roles;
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

    private final Roles roles;
    private final Scripting scripting;
    private final Shutdown shutdown;

    public InfoCommands(Roles roles, Scripting scripting, Shutdown shutdown) {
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
        call.out().verbatim("txt", text(call.server, sections).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the text of INFO with CRLF line endings.
     *
     * @param sections lower-case section names, or the groups {@code default}, {@code all} and {@code everything};
     *     empty means {@code default}
     */
    private String text(ServerState server, Set<String> sections) {
        if (sections.contains("all") || sections.contains("everything")) {
            return new InfoReport(server, roles, scripting, shutdown, null).text() + tlsSection(server, "\r\n");
        }
        Set<String> wanted = new LinkedHashSet<>(sections);
        if (sections.isEmpty() || sections.contains("default")) {
            wanted.addAll(DEFAULT);
        }
        String text = new InfoReport(server, roles, scripting, shutdown, wanted).text();
        return wanted.contains("tls") ? text + tlsSection(server, text.isEmpty() ? "" : "\r\n") : text;
    }

    /** Returns Valkey's TLS section, which follows those of Redis, or an empty string if the process does not use TLS. */
    private static String tlsSection(ServerState server, String separator) {
        StringBuilder fields = new StringBuilder();
        TlsInfo.fields(server.encryption.get(), server.nowMillis())
                .forEach((name, value) ->
                        fields.append(name).append(':').append(value).append("\r\n"));
        return fields.isEmpty() ? "" : separator + "# TLS\r\n" + fields;
    }
}

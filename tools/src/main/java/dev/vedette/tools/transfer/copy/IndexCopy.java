package dev.vedette.tools.transfer.copy;

import static dev.vedette.tools.connection.ServerReader.field;
import static dev.vedette.tools.connection.ServerReader.pairs;

import dev.vedette.client.topology.Member;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.SearchIndexes;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.destination.WriteMode;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.rdb.ServerVersion;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the source's search indexes and aliases on the target's masters. The target keeps its own index or alias of the same
 * name. An index that cannot be created is named in the {@link #caveat}. Thread: the command's.
 */
public final class IndexCopy {

    /** In a cluster, a command to one master may already have reached the others. */
    private static final Pattern ALREADY_CREATED = Pattern.compile("(?i)(index|alias) already exists");

    static final Pattern ALREADY_REMOVED = Pattern.compile("(?i)unknown index|no such index|does not exist|not.found");

    private static final String OWN_INDEX = "the target keeps its own index of that name";
    private static final String OWN_ALIAS = "the target keeps its own alias of that name";

    private final TransferTarget target;
    private final boolean reportsUnusable;

    // The indexes and aliases that this transfer has created, and may therefore replace.
    private final Map<String, List<String>> ownIndexes = new HashMap<>();
    private final Map<String, String> ownAliases = new HashMap<>();

    /** The reason for each created index that is not known to serve queries. */
    private volatile Map<String, String> unbuilt = Map.of();

    private List<String> warnings = List.of();

    /** {@code reportsUnusable} is true if the caller refuses definitions that Vedette cannot reproduce, by a rule of its own. */
    public IndexCopy(TransferTarget target, boolean reportsUnusable) {
        this.target = target;
        this.reportsUnusable = reportsUnusable;
    }

    /** Names the indexes and aliases that will not be copied. */
    public void check(SearchIndexes source, WriteMode mode, Findings findings) throws ToolException {
        source.definitions().forEach(target.unusable()::addCommand);
        Map<String, String> omitted = new TreeMap<>();
        Map<String, String> omittedAliases = new TreeMap<>();
        List<byte[][]> probes = List.of(
                ServerConnections.utf8("FT.CREATE", "probe", "SCHEMA", "field", "TEXT"),
                ServerConnections.utf8("FT._LIST"));
        for (Member master : source.creates().isEmpty() ? List.<Member>of() : target.masters()) {
            List<String> errors = CommandProbe.unavailable(target.side().nodes(), master.address(), probes);
            if (!errors.isEmpty()) {
                source.creates().keySet().forEach(name -> omitted.putIfAbsent(name, reason(master, errors.getFirst())));
            }
        }
        for (Map.Entry<String, List<String>> index : source.creates().entrySet()) {
            unusable(index.getValue()).forEach(reason -> omitted.putIfAbsent(index.getKey(), reason));
        }
        if (!mode.deletes() && !source.creates().isEmpty()) {
            SearchIndexes present = target.side().addIndexes(target.masters(), new SearchIndexes());
            source.creates().forEach((name, create) -> {
                if (has(present, name) && !create.equals(present.creates().get(name))) {
                    omitted.putIfAbsent(name, OWN_INDEX);
                }
            });
            source.aliases().forEach((name, index) -> {
                if (!index.equals(present.aliases().getOrDefault(name, index))) {
                    omittedAliases.put(name, OWN_ALIAS);
                }
            });
        }
        describe(source, omitted, omittedAliases).forEach(findings::omission);
    }

    /** Makes the target's indexes match the source's. A later call also removes those that the source has dropped or changed. */
    public void apply(SearchIndexes source) throws ToolException {
        source.definitions().forEach(target.unusable()::addCommand);
        Retries retries = target.newRetries();
        while (true) {
            try {
                tryToApply(source);
                return;
            } catch (ToolException failure) {
                retries.failed(String.valueOf(failure.getMessage()));
                target.locate();
            }
        }
    }

    public boolean hasCreatedAny() {
        return !ownIndexes.isEmpty();
    }

    /** Waits until the masters have built the created indexes, or have given up. Another thread may call this between two applies. */
    public void awaitBuilt() throws ToolException {
        target.side().nodes().await(this::buildInProgress);
    }

    private @Nullable String buildInProgress() throws ToolException {
        Map<String, String> failed = new TreeMap<>();
        for (String name : ownIndexes.keySet()) {
            for (Member master : target.masters()) {
                Reply info = target.side().query(master.address(), List.of("FT.INFO", name));
                String fraction = field(info, "percent_indexed");
                if (info instanceof Reply.Error(String error)) {
                    failed.put(name, master.address() + " replies to FT.INFO: " + error);
                } else if (field(info, "indexing").equals("1")) {
                    return master.address() + " is building the search index " + Quoting.quote(name)
                            + "; percent_indexed is " + fraction + ", num_docs " + field(info, "num_docs");
                } else if (fraction.startsWith("0")) {
                    Reply errors = pairs(info).getOrDefault("Index Errors", Reply.Array.of());
                    failed.put(name, master.address() + " cannot build it: " + field(errors, "last indexing error"));
                }
            }
        }
        unbuilt = failed;
        return null;
    }

    /** Returns sentences with a leading space about the indexes that are not copied or not built, or an empty string. */
    public String caveat() {
        String failed =
                unbuilt.isEmpty() ? "" : " Warning: " + SearchIndexes.describeOmitted("search indexes", unbuilt);
        return warnings.stream().map(warning -> " Warning: " + warning).collect(Collectors.joining()) + failed;
    }

    private void tryToApply(SearchIndexes source) throws ToolException {
        Map<String, String> omitted = new TreeMap<>();
        Map<String, String> omittedAliases = new TreeMap<>();
        unbuilt = Map.of();
        if (!source.isDenied()) {
            removeOutdated(source, omitted, omittedAliases);
        }
        if (!source.creates().isEmpty()) {
            SearchIndexes present = target.side().addIndexes(target.masters(), new SearchIndexes());
            createIndexes(source, present, omitted);
            createAliases(source, present, omittedAliases);
        }
        warnings = describe(source, omitted, omittedAliases);
    }

    private void removeOutdated(SearchIndexes source, Map<String, String> omitted, Map<String, String> omittedAliases)
            throws ToolException {
        for (String alias : Set.copyOf(ownAliases.keySet())) {
            if (!ownAliases.getOrDefault(alias, "").equals(source.aliases().get(alias))) {
                sendToAll(List.of("FT.ALIASDEL", alias), ALREADY_REMOVED, omittedAliases);
                ownAliases.remove(alias);
            }
        }
        for (String name : Set.copyOf(ownIndexes.keySet())) {
            if (!ownIndexes
                    .getOrDefault(name, List.of())
                    .equals(source.creates().get(name))) {
                sendToAll(List.of("FT.DROPINDEX", name), ALREADY_REMOVED, omitted);
                ownIndexes.remove(name);
            }
        }
    }

    private void createIndexes(SearchIndexes source, SearchIndexes present, Map<String, String> omitted)
            throws ToolException {
        for (Map.Entry<String, List<String>> index : source.creates().entrySet()) {
            String name = index.getKey();
            if (present.isDenied()) {
                omitted.putIfAbsent(name, "the target refuses FT._LIST");
            } else if (!has(present, name) || ownIndexes.containsKey(name)) {
                ownIndexes.put(name, index.getValue());
                if (!sendToAll(index.getValue(), ALREADY_CREATED, omitted)) {
                    ownIndexes.remove(name);
                }
            } else if (!index.getValue().equals(present.creates().get(name))) {
                omitted.putIfAbsent(name, OWN_INDEX);
            }
        }
    }

    private void createAliases(SearchIndexes source, SearchIndexes present, Map<String, String> omitted)
            throws ToolException {
        for (Map.Entry<String, String> alias : source.aliases().entrySet()) {
            String name = alias.getKey();
            String index = alias.getValue();
            String existing = present.aliases().get(name);
            if (existing != null && !ownAliases.containsKey(name)) {
                if (!existing.equals(index)) {
                    omitted.putIfAbsent(name, OWN_ALIAS);
                }
            } else if (!ownIndexes.containsKey(index) && !present.creates().containsKey(index)) {
                omitted.putIfAbsent(name, "its index is missing");
            } else {
                ownAliases.put(name, index);
                sendToAll(List.of("FT.ALIASADD", name, index), ALREADY_CREATED, omitted);
            }
        }
    }

    /** Returns false, and records the reason under the command's first argument, if a master refuses it. Throws for a transient error. */
    private boolean sendToAll(List<String> command, Pattern harmless, Map<String, String> omitted)
            throws ToolException {
        target.changes().record(ByteText.bytes(command));
        for (Member master : target.masters()) {
            Reply reply = target.side().query(master.address(), command);
            if (reply instanceof Reply.Error(String error)
                    && !harmless.matcher(error).find()) {
                omitted.put(command.get(1), reason(master, error));
                return false;
            }
        }
        return true;
    }

    private static String reason(Member master, String error) {
        return master.address() + (ErrorKind.isUnknownCommand(error) ? " has no FT.* commands" : " replies: " + error);
    }

    private static boolean has(SearchIndexes present, String name) {
        return present.creates().containsKey(name) || present.unreadable().containsKey(name);
    }

    /** Returns the reason why the target cannot reproduce this FT.CREATE, if it is a Vedette. */
    private List<String> unusable(List<String> create) {
        ServerEngine.UnusableData found = ServerEngine.get().newUnusableData();
        if (target.version().equals(ServerVersion.VEDETTE)) {
            found.addCommand(ByteText.bytes(create));
        }
        return found.describe();
    }

    private List<String> describe(SearchIndexes source, Map<String, String> indexes, Map<String, String> aliases) {
        source.creates().forEach((name, create) -> {
            if (reportsUnusable && !unusable(create).isEmpty()) {
                indexes.remove(name);
                aliases.keySet().removeIf(alias -> name.equals(source.aliases().get(alias)));
            }
        });
        List<String> sentences = new ArrayList<>(source.omissions());
        if (!indexes.isEmpty()) {
            sentences.add(SearchIndexes.describeOmitted("search indexes", indexes));
        }
        if (!aliases.isEmpty()) {
            sentences.add(SearchIndexes.describeOmitted("index aliases", aliases));
        }
        return sentences;
    }
}

package dev.vedette.store.config;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.config.ParsedValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The directives that a group of nodes lays over one server's own configuration. It keeps each value that it covers, and restores that
 * when the group no longer sets the directive. The thread that owns the configuration owns it.
 */
@ApiStatus.Internal
public final class GroupLayer {
    /** The server's own value of a covered directive, and the group's, as given and as parsed. */
    private record Cover(Object own, boolean ownIsGiven, String text, Object value) {}

    private final ServerConfig config;
    private final Map<Directive, Cover> covers = new HashMap<>();
    private @Nullable String id;
    private AtomicLong supersedingTerm = new AtomicLong();

    GroupLayer(ServerConfig config) {
        this.config = config;
    }

    void copyFrom(GroupLayer other) {
        covers.putAll(other.covers);
        id = other.id;
        supersedingTerm = other.supersedingTerm;
    }

    /** Makes the server part of a node. The ID is empty for a group that has none yet. */
    public void join(String groupId) {
        id = groupId;
    }

    public boolean isNode() {
        return id != null;
    }

    /** Returns the group's ID, or an empty string. */
    public String id() {
        return Objects.requireNonNullElse(id, "");
    }

    /**
     * Makes exactly these directives the group's. An unchanged one is not set again, so a CONFIG SET of it lasts.
     *
     * @param values in CONFIG SET format, by primary name
     * @return the errors. A directive that fails stays as it was, and the next call tries it again
     */
    public List<String> derive(Map<String, String> values, boolean loading) {
        List<String> errors = new ArrayList<>();
        for (Directive directive : List.copyOf(covers.keySet())) {
            if (!values.containsKey(directive.name())) {
                Optional.ofNullable(uncover(directive, loading)).ifPresent(errors::add);
            }
        }
        values.forEach(
                (name, text) -> Optional.ofNullable(cover(name, text, loading)).ifPresent(errors::add));
        return errors;
    }

    /** Returns a copy of the configuration with these directives of the group. It has no listeners, so nothing is applied. */
    public ServerConfig preview(Map<String, String> values) {
        ServerConfig copy = config.copy();
        List<String> errors = copy.group().derive(values, false);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", errors));
        }
        return copy;
    }

    private @Nullable String cover(String name, String text, boolean loading) {
        Directive directive = Directives.find(name);
        if (directive == null) {
            return "There is no directive '" + name + "'";
        }
        Cover old = covers.get(directive);
        if (old != null && old.text.equals(text)) {
            return null;
        }
        Object own = old == null ? config.valueOf(directive) : old.own;
        boolean given = old == null ? config.isGiven(name) : old.ownIsGiven;
        // A value such as that of client-output-buffer-limit can replace a part of the former one.
        ParsedValue read = directive.syntax().read(ServerConfig.wordsOfSet(directive, text), own);
        if (read instanceof ParsedValue.Refused refused) {
            return "Invalid value of " + name + ": " + refused.reason();
        }
        Object value = ((ParsedValue.Accepted) read).value();
        String error = set(directive, value, loading);
        if (error == null) {
            covers.put(directive, new Cover(own, given, text, value));
        }
        return error;
    }

    private @Nullable String uncover(Directive directive, boolean loading) {
        Cover cover = Objects.requireNonNull(covers.get(directive));
        String error = set(directive, cover.own, loading);
        if (error == null) {
            covers.remove(directive);
            config.setGiven(directive, cover.ownIsGiven);
        }
        return error;
    }

    private @Nullable String set(Directive directive, Object value, boolean loading) {
        if (loading && directive.name().equals("appendonly") && !value.equals(config.valueOf(directive))) {
            return "appendonly cannot change while the data is loading";
        }
        String error = config.set(List.of(directive.name(), directive.syntax().show(value)), false, loading);
        return error == null ? null : error.replaceFirst("^ERR ", "");
    }

    /** Returns whether the directive has the group's value, which CONFIG REWRITE must not store. */
    boolean provides(Directive directive) {
        Cover cover = covers.get(directive);
        return cover != null && cover.value.equals(config.valueOf(directive));
    }

    /** Holds the highest term that the node has seen in its group's peer. All servers of the node share it. */
    public AtomicLong supersedingTerm() {
        return supersedingTerm;
    }
}

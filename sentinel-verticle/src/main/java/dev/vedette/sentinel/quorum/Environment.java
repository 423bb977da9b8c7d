package dev.vedette.sentinel.quorum;

import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.State;
import dev.vedette.sentinel.observe.Credentials;
import dev.vedette.sentinel.observe.HostResolver;
import dev.vedette.sentinel.observe.Links;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a running sentinel that quorum mode uses.
 *
 * @param directory holds one directory per master; created when it is first needed
 * @param encryption the TLS setup for outgoing connections, or null for plain TCP
 * @param events submits an event to the state machine
 */
public record Environment(
        Context context,
        Path directory,
        long electionTimeoutMs,
        String zone,
        Optional<String> bindSourceAddress,
        @Nullable Encryption encryption,
        Credentials credentials,
        HostResolver hosts,
        Links links,
        Supplier<State> state,
        Supplier<Rules> rules,

        Consumer<Function<Moment, Event>> events,
        System.Logger log) {}

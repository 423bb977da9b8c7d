package dev.vedette.store.command;

import static dev.vedette.commands.CommandFlag.BLOCKING_POP;
import static dev.vedette.commands.CommandFlag.CONTROL_PLANE;
import static dev.vedette.commands.CommandFlag.HEALTH_CHECK;
import static dev.vedette.commands.CommandFlag.NO_AUTH;
import static dev.vedette.commands.CommandFlag.RUNS_QUEUE;

import dev.vedette.commands.CommandFlag;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import java.util.Arrays;
import java.util.function.LongPredicate;

/** The admission table. Each row is a condition, the clients and commands that wait while it holds, and the exempt flags. */
enum Postponement {
    PROMOTION(Clients.APPLICATIONS, _ -> true, CONTROL_PLANE, HEALTH_CHECK, NO_AUTH),
    SLOT_HANDOVER(Clients.EXCEPT_MASTER, _ -> true),
    FULL_PAUSE(Clients.EXCEPT_REPLICAS, _ -> true, CONTROL_PLANE),
    WRITE_PAUSE(Clients.EXCEPT_REPLICAS, CommandChecks::mayReplicate),
    POP_PAUSE(Clients.EXCEPT_REPLICAS, BLOCKING_POP::isIn, RUNS_QUEUE),
    FROZEN_STREAM(Clients.EXCEPT_REPLICAS, CommandChecks::dependsOnData),
    KEY_TRANSFER(Clients.NORMAL, CommandChecks::mayReplicate),
    EXTENSION_BACKLOG(Clients.NORMAL_AND_IMPORTS, CommandChecks::mayWrite);

    private enum Clients {
        APPLICATIONS,
        NORMAL,
        NORMAL_AND_IMPORTS,
        EXCEPT_MASTER,
        EXCEPT_REPLICAS;

        boolean include(Session client) {
            boolean normal = client.kind() == Session.Kind.NORMAL;
            return switch (this) {
                case APPLICATIONS -> normal && !client.options.has(Flag.VOTER) && !client.isSentinel();
                case NORMAL -> normal;
                case NORMAL_AND_IMPORTS -> normal || client.options.has(Flag.SLOT_IMPORT);
                case EXCEPT_MASTER -> client.kind() != Session.Kind.MASTER;
                case EXCEPT_REPLICAS -> client.kind() != Session.Kind.REPLICA;
            };
        }
    }

    private final Clients clients;
    private final long exemptFlags;

    @SuppressWarnings("ImmutableEnumChecker") // The predicates are stateless.
    private final LongPredicate commands;

    Postponement(Clients clients, LongPredicate commands, CommandFlag... exempt) {
        this.clients = clients;
        this.commands = commands;
        exemptFlags = Arrays.stream(exempt).mapToLong(CommandFlag::bit).sum();
    }

    /** Returns the row's bit in a set of conditions, or 0 if its condition does not hold. */
    int when(boolean holds) {
        return holds ? 1 << ordinal() : 0;
    }

    /** @param anyFlags includes the flags of the commands that EXEC runs, which can make it wait but cannot exempt it */
    boolean covers(Session client, Command command, long anyFlags) {
        return clients.include(client) && commands.test(anyFlags) && (command.flagBits() & exemptFlags) == 0;
    }
}

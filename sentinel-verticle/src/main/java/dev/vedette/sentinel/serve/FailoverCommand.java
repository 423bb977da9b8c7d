package dev.vedette.sentinel.serve;

import dev.vedette.commands.Errors;
import dev.vedette.commands.ReplyValues;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses {@code SENTINEL FAILOVER name [TO host port]... [COORDINATED]}. */
record FailoverCommand(SentinelAccess access) {

    private static final int FIRST_OPTION = 3;

    void run(SentinelCall call) {
        List<Future<Address>> targets = new ArrayList<>();
        boolean coordinated = false;
        for (int at = FIRST_OPTION; at < call.size(); at++) {
            if (call.word(at).equalsIgnoreCase("coordinated") && !coordinated) {
                coordinated = true;
            } else if (call.word(at).equalsIgnoreCase("to") && at + 2 < call.size()) {
                Optional<Long> port =
                        SentinelArguments.integer(call.word(at + 2)).filter(number -> number > 0 && number <= 65535);
                if (port.isEmpty()) {
                    call.answer(ReplyValues.error("Invalid port"));
                    return;
                }
                targets.add(locate(call.word(at + 1), port.get().intValue()));
                at += 2;
            } else {
                call.answer(
                        call.size() > FIRST_OPTION + 1
                                ? new Reply.Error(Errors.arity("sentinel|failover"))
                                : ReplyValues.error("Unknown failover option specified"));
                return;
            }
        }
        submit(call, coordinated, targets);
    }

    /** A name that does not resolve stays as it is, and so matches no replica. */
    private Future<Address> locate(String host, int port) {
        return access.locate(host, port).map(found -> found.orElse(Address.of(host, port)));
    }

    private void submit(SentinelCall call, boolean coordinated, List<Future<Address>> targets) {
        Future.all(targets).onSuccess(_ -> {
            List<Address> named = targets.stream().map(Future::result).toList();
            StateMachineRequests.ask(
                    access, call, (at, id) -> new Event.FailoverRequested(at, id, call.word(2), coordinated, named));
        });
    }
}

package dev.vedette.system.security;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;

/** Assertions about commands that a node must refuse. */
final class Refusals {

    private Refusals() {}

    /** Sends a command whose arguments are separated by spaces, and expects an error that contains {@code error}. */
    static void assertRefused(String error, TestClient client, String command) throws IOException {
        Reply reply = client.call(command.split(" "));
        assertTrue(reply.isError() && String.valueOf(reply.text()).contains(error), command + ": " + reply);
    }
}

package dev.vedette.replication.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.bus.local.StreamIdentity;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.replication.TestConfig;
import dev.vedette.replication.replica.Handshake.Step;
import dev.vedette.wire.bus.ReplicationConfig;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandshakeTest {

    private static final System.Logger LOG = System.getLogger("test");
    private static final String A = "a".repeat(40);
    private static final String B = "b".repeat(40);

    private static ReplicationConfig config(@Nullable String ip, @Nullable String user, @Nullable String password) {
        return TestConfig.standard().withIdentity(6380, ip, user, password);
    }

    private static String resp(String... words) {
        return Handshake.command(words).toString();
    }

    private static String capabilities() {
        return resp(
                        "REPLCONF",
                        "capa",
                        "eof",
                        "capa",
                        "psync2",
                        "capa",
                        "vedette",
                        "capa",
                        "vedette-modules-3",
                        "capa",
                        "vedette-search",
                        "capa",
                        "vedette-confirm")
                + resp("REPLCONF", "version", "9.1.0");
    }

    private static Handshake untilPsync() {
        Handshake handshake = new Handshake(config(null, null, null), false, LOG);
        handshake.line("+PONG");
        handshake.line("+OK");
        handshake.line("+OK");
        assertInstanceOf(Step.AskPosition.class, handshake.line("+OK"));
        return handshake;
    }

    @Test
    void saysWhatRedisSays() {
        Handshake handshake = new Handshake(config(null, null, null), false, LOG);
        assertEquals("*1\r\n$4\r\nPING\r\n", handshake.begin().toString());
        Buffer words =
                assertInstanceOf(Step.Send.class, handshake.line("+PONG")).bytes();
        assertEquals(resp("REPLCONF", "listening-port", "6380") + capabilities(), words.toString());
        assertInstanceOf(Step.Wait.class, handshake.line("+OK"));
        assertInstanceOf(Step.Wait.class, handshake.line("+OK"));
        assertInstanceOf(Step.AskPosition.class, handshake.line("+OK"));
        assertEquals(resp("PSYNC", "?", "-1"), handshake.psync(null).toString());
        Step.Full full = assertInstanceOf(Step.Full.class, handshake.line("+FULLRESYNC " + A + " 1234"));
        assertEquals(new Step.Full(A, 1234, false), full);
    }

    @Test
    void aVedetteMasterReportsItsEmptyStart() {
        Handshake handshake = identified();
        handshake.psync(null);
        assertEquals(new Step.Full(A, 7, true), handshake.line("+FULLRESYNC " + A + " 7 started-empty"));
    }

    private static Handshake identified() {
        Handshake handshake = new Handshake(config(null, null, null), true, LOG);
        handshake.line("+PONG");
        handshake.line("+OK");
        handshake.line("+OK");
        assertInstanceOf(Step.AskIdentity.class, handshake.line("+OK"));
        assertEquals(
                resp("REPLCONF", "quorum", "cluster", "7", "node", "copy", "next"),
                handshake
                        .identify(new CopyIdentity("cluster", 7, "node", "copy", "next", ""))
                        .toString());
        return handshake;
    }

    @Test
    void aFencedLinkNeverSynchronizesWithoutTheMastersConsent() {
        assertInstanceOf(Step.Fenced.class, identified().line("-ERR Unrecognized REPLCONF option: quorum"));

        Handshake accepted = identified();
        assertInstanceOf(Step.AskPosition.class, accepted.line("+OK"));
        accepted.psync(null);
        assertInstanceOf(Step.Retry.class, accepted.line("-ERR unknown command 'PSYNC'"));
    }

    @Test
    void saysUserPasswordAndAddress() {
        Handshake handshake = new Handshake(config("10.0.0.9", "joe", "secret"), false, LOG);
        Buffer words = assertInstanceOf(Step.Send.class, handshake.line("-NOAUTH Authentication required."))
                .bytes();
        assertEquals(
                resp("AUTH", "joe", "secret")
                        + resp("REPLCONF", "listening-port", "6380")
                        + resp("REPLCONF", "ip-address", "10.0.0.9")
                        + capabilities(),
                words.toString());
        handshake.line("+OK");
        handshake.line("+OK");
        handshake.line("-ERR Unrecognized REPLCONF option: ip-address");
        handshake.line("-ERR Unrecognized REPLCONF option: capa");
        assertInstanceOf(Step.AskPosition.class, handshake.line("-ERR Unrecognized REPLCONF option: version"));
    }

    @Test
    void givesUpOnAWrongPassword() {
        Handshake handshake = new Handshake(config(null, null, "wrong"), false, LOG);
        handshake.line("-NOAUTH Authentication required.");
        assertInstanceOf(Step.Retry.class, handshake.line("-WRONGPASS invalid username-password pair"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-LOADING Redis is loading the dataset in memory", "HTTP/1.1 400 Bad Request", "-ERR x"})
    void givesUpOnAnOddAnswerToPing(String answer) {
        assertInstanceOf(Step.Retry.class, new Handshake(config(null, null, null), false, LOG).line(answer));
    }

    @Test
    void continuesUnderTheSameOrAnotherName() {
        Handshake handshake = untilPsync();
        assertEquals(
                resp("PSYNC", A, "101"),
                handshake.psync(StreamIdentity.fresh(A, 100)).toString());
        assertInstanceOf(Step.Wait.class, handshake.line(""));
        assertNull(assertInstanceOf(Step.Continue.class, handshake.line("+CONTINUE " + A))
                .replid());

        handshake = untilPsync();
        handshake.psync(StreamIdentity.fresh(A, 100));
        assertNull(assertInstanceOf(Step.Continue.class, handshake.line("+CONTINUE"))
                .replid());

        handshake = untilPsync();
        handshake.psync(StreamIdentity.fresh(A, 100));
        assertEquals(
                B,
                assertInstanceOf(Step.Continue.class, handshake.line("+CONTINUE " + B))
                        .replid());
    }

    @Test
    void asksTheOtherToTakeOver() {
        assertEquals(
                resp("PSYNC", A, "1", "FAILOVER"),
                untilPsync().psync(StreamIdentity.fresh(A, 0), "FAILOVER").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-NOMASTERLINK Can't SYNC while not connected with my master", "-LOADING Redis is loading"})
    void comesBackToAMasterThatIsNotReady(String answer) {
        Handshake handshake = untilPsync();
        handshake.psync(null);
        assertInstanceOf(Step.Retry.class, handshake.line(answer));
    }

    @Test
    void fallsBackToSync() {
        Handshake handshake = untilPsync();
        handshake.psync(null);
        assertEquals(
                "SYNC\r\n",
                assertInstanceOf(Step.OldSync.class, handshake.line("-ERR unknown command 'PSYNC'"))
                        .bytes()
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"+FULLRESYNC", "+FULLRESYNC abc 1", "+FULLRESYNC " + "0123456789012345678901234567890123456789 x"
            })
    void doesNotTrustAWrongFullresync(String answer) {
        Handshake handshake = untilPsync();
        handshake.psync(null);
        assertInstanceOf(Step.Retry.class, handshake.line(answer));
    }

    @Test
    void doesNotContinueWhatItHasNot() {
        Handshake handshake = untilPsync();
        handshake.psync(null);
        assertInstanceOf(Step.Retry.class, handshake.line("+CONTINUE " + A));
    }
}

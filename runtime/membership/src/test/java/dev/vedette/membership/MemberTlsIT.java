package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ServerLog;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.OpenSslTool;
import dev.vedette.wire.bus.BallotCast;
import dev.vedette.wire.tls.TlsInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with certificates from the same CA receive each other's messages, and other peers do not. */
class MemberTlsIT {

    private static final Path CERTIFICATES = Checkout.file("launcher/src/test/resources/cluster-certificates");

    @TempDir
    Path directory;

    private final List<HazelcastMember> members = new ArrayList<>();

    @BeforeEach
    void writeClusterConfig() throws IOException {
        Checkout.clusterConfig(directory, "tls-" + ProcessHandle.current().pid());
    }

    @AfterEach
    void leave() throws Exception {
        for (HazelcastMember member : members) {
            member.leave().toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
        TlsInfo.setEventBus(null);
    }

    private static Map<MemberKeyFile, String> filesOf(String who) {
        Map<MemberKeyFile, String> files = new EnumMap<>(MemberKeyFile.class);
        files.put(MemberKeyFile.CERTIFICATE, CERTIFICATES.resolve(who + ".pem").toString());
        files.put(MemberKeyFile.KEY, CERTIFICATES.resolve(who + ".key").toString());
        files.put(
                MemberKeyFile.AUTHORITIES, CERTIFICATES.resolve("authority.pem").toString());
        return files;
    }

    /** Joins a member with these TLS files, and returns the list that collects the votes it receives. */
    private List<BallotCast> joined(Map<MemberKeyFile, String> files) throws Exception {
        Path file = directory.resolve("cluster.xml");

        ServerLog log = new ServerLog("member");
        log.writeTo(directory.resolve("log"));
        HazelcastMember member = HazelcastMember.join(
                        HazelcastFile.read(file)
                                .with(MemberKeys.read(files, Map.of("VEDETTE_CLUSTER_KEY_FILE_PASS", "secret"))),
                        ProcessVertx.options(1),
                        "",
                        log)
                .toCompletionStage()
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES);
        members.add(member);
        List<BallotCast> received = new CopyOnWriteArrayList<>();
        MemberBus.of(member.vertx()).subscribe(BallotCast.ADDRESS, BallotCast.class, received::add);
        return received;
    }

    private void say(int member, BallotCast ballot) {
        MemberBus.of(members.get(member).vertx()).publish(BallotCast.ADDRESS, ballot);
    }

    @Test
    void onlyThoseWithACertificateHearOneAnother() throws Exception {
        List<BallotCast> first = joined(filesOf("member"));
        List<BallotCast> second = joined(filesOf("member"));
        List<BallotCast> stranger = joined(filesOf("stranger"));
        List<BallotCast> plain = joined(Map.of());
        BallotCast ofFirst = new BallotCast("mymaster", 1, "first", "leader");
        BallotCast ofSecond = new BallotCast("mymaster", 1, "second", "leader");
        Eventually.holds("the members hear one another", () -> {
            say(2, new BallotCast("mymaster", 2, "stranger", "stranger"));
            say(3, new BallotCast("mymaster", 3, "plain", "plain"));
            say(0, ofFirst);
            say(1, ofSecond);
            assertTrue(first.contains(ofSecond) && second.contains(ofFirst), first + " " + second);
        });
        assertEquals(Set.of(ofFirst, ofSecond), Set.copyOf(first));
        assertEquals(Set.of(ofFirst, ofSecond), Set.copyOf(second));
        for (List<BallotCast> outside : List.of(stranger, plain)) {
            assertFalse(outside.contains(ofFirst) || outside.contains(ofSecond), outside.toString());
        }
    }

    @Test
    void anExpiredMemberIsRefusedUntilItsCertificateIsRenewed() throws Exception {
        OpenSslTool openssl = new OpenSslTool(directory);
        openssl.authority("ca");
        openssl.key("good", "-algorithm ed25519");
        openssl.issue("good", "ca", 2);
        openssl.run("openssl pkcs8 -topk8 -v2 des3 -in good.key -passout pass:secret -out locked; mv locked good.key");
        openssl.issue("late", "late", -1);
        openssl.run("cat ca.crt late.crt > trusted.crt");
        List<BallotCast> good = joined(generatedFiles("good"));
        List<BallotCast> late = joined(generatedFiles("late"));
        BallotCast before = new BallotCast("mymaster", 1, "late", "leader");
        Eventually.holds("the expired member receives its own message", () -> {
            say(1, before);
            assertTrue(late.contains(before));
        });
        assertEquals(0, TlsInfo.certificates().getFirst().expiresInSeconds(System.currentTimeMillis()));
        assertEquals(List.of(), good);

        openssl.issue("late", "ca", 2);
        BallotCast after = new BallotCast("mymaster", 2, "late", "leader");
        Eventually.holds("the renewed member is admitted", () -> {
            say(1, after);
            assertTrue(good.contains(after));
        });
        assertEquals(Set.of(after), Set.copyOf(good));
    }

    private Map<MemberKeyFile, String> generatedFiles(String name) {
        return Map.of(
                MemberKeyFile.CERTIFICATE, directory.resolve(name + ".crt").toString(),
                MemberKeyFile.KEY, directory.resolve(name + ".key").toString(),
                MemberKeyFile.AUTHORITIES, directory.resolve("trusted.crt").toString());
    }

    @Test
    void eachMistakeIsOneLineThatNamesTheOption() {
        Map<MemberKeyFile, String> files = filesOf("member");
        files.remove(MemberKeyFile.AUTHORITIES);
        assertEquals(
                "TLS between the members of a cluster also needs --cluster-ca-cert-file",
                assertThrows(IOException.class, () -> MemberKeys.read(files, Map.of()))
                        .getMessage());
        files.put(MemberKeyFile.AUTHORITIES, CERTIFICATES.resolve("member.key").toString());
        String message = String.valueOf(assertThrows(IOException.class, () -> MemberKeys.read(files, Map.of()))
                .getMessage());
        assertTrue(message.startsWith("Cannot use --cluster-ca-cert-file "), message);
    }
}

package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import dev.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HazelcastFileTest {

    @TempDir
    Path directory;

    private Path file;
    private String shipped;

    @BeforeEach
    void readShipped() throws IOException {
        file = directory.resolve("my cluster.xml");
        shipped = Files.readString(Checkout.file("cluster.xml"));
    }

    /** Returns the error message, without the file name. */
    private String refusal() {
        String message = String.valueOf(
                assertThrows(IOException.class, () -> HazelcastFile.read(file)).getMessage());
        String start = "Cannot use the cluster configuration " + file + ": ";
        assertTrue(message.startsWith(start), message);
        assertEquals(1, message.lines().count(), message);
        return message.substring(start.length());
    }

    private String refusal(String from, String to) throws IOException {
        assertTrue(shipped.contains(from), from);
        Files.writeString(file, shipped.replace(from, to));
        return refusal();
    }

    private int line(String text) {
        return (int) shipped.substring(0, shipped.indexOf(text)).lines().count();
    }

    @Test
    void eachMistakeIsOneLineThatNamesTheFile() throws IOException {
        assertEquals("no such file", refusal());
        Files.createDirectory(file);
        assertEquals("it is a directory", refusal());
        Files.delete(file);
        Files.writeString(file, "bind 127.0.0.1\n");
        assertEquals("line 1: Content is not allowed in prolog.", refusal());
        Files.writeString(file, "");
        assertEquals("line 1: Premature end of file.", refusal());
        assertEquals(
                "line " + line("<interfaces ") + ": Invalid content was found starting with element 'interfacs'.",
                refusal("<interfaces ", "<interfacs/><interfaces "));
        assertTrue(refusal("</network>", "").startsWith("line "));
        assertTrue(refusal("5701</port>", "many</port>").contains("many"));
        assertEquals("the property vedette.bus.port must be a port number, but is 'high'", refusal(">5711<", ">high<"));
    }

    @Test
    void aWrongEncodingIsAMistake() throws IOException {
        Files.write(file, shipped.replace("vedette<", "büro<").getBytes(StandardCharsets.ISO_8859_1));
        assertTrue(refusal().contains("UTF-8"));
    }

    /** 240.0.0.0/4 is reserved, so no host has such an address. Test machines may have one in 192.0.2.0/24. */
    @Test
    void aNetworkThatTheHostIsNotInIsAMistake() throws IOException {
        String refusal = refusal("<interface>127.0.0.1<", "<interface>240.0.2.*<");
        assertTrue(
                refusal.startsWith("this host has no address that matches <interface>240.0.2.*</interface>"), refusal);
    }

    @Test
    void theBusHasAPortForEachMember() throws IOException {
        Files.writeString(file, shipped);
        HazelcastFile cluster = HazelcastFile.read(file);
        assertEquals(5711, cluster.busPort(5701));
        assertEquals(5714, cluster.busPort(5704));
        Files.writeString(file, shipped.replace("vedette.bus.port", "another").replace(">5701<", ">7001<"));
        assertEquals(7012, HazelcastFile.read(file).busPort(7002));
    }

    @Test
    void membersSendExceptionsAndTheClusterStateToOneAnotherAndNoOtherObjects() throws IOException {
        Files.writeString(file, shipped.replace("</hazelcast>", """
                        <serialization>
                          <java-serialization-filter><whitelist><prefix>java</prefix></whitelist></java-serialization-filter>
                        </serialization>
                        </hazelcast>"""));
        InternalSerializationService service = new DefaultSerializationServiceBuilder()
                .setConfig(HazelcastFile.read(file).config().getSerializationConfig())
                .build();
        IllegalStateException failure = new IllegalStateException("why", new RetryableHazelcastException("deeper"));
        failure.addSuppressed(new TimeoutException("beside"));
        Throwable received = service.toObject(service.toData(failure));
        assertEquals(RetryableHazelcastException.class.getName() + ": deeper", String.valueOf(received.getCause()));
        assertEquals("beside", received.getSuppressed()[0].getMessage());
        // Hazelcast needs this class to merge a cluster after a network partition.
        assertEquals(ClusterState.FROZEN, service.<ClusterState>toObject(service.toData(ClusterState.FROZEN)));
        Data foreign = service.toData(new BitSet());
        Throwable refusal = assertThrows(HazelcastSerializationException.class, () -> service.toObject(foreign));
        assertInstanceOf(SecurityException.class, refusal.getCause());
        service.dispose();
    }

    @Test
    void whatIsNotUsedStaysOffWhateverTheFileSays() throws IOException {
        Files.writeString(
                file,
                shipped.replace("<network>", "<jet enabled=\"true\"/><network><memcache-protocol enabled=\"true\"/>"));
        HazelcastFile read = HazelcastFile.read(file);
        assertEquals(List.of("memcache-protocol", "jet"), read.switchedOff());
        assertFalse(read.config().getNetworkConfig().getMemcacheProtocolConfig().isEnabled());
        assertFalse(read.config().getJetConfig().isEnabled());
        Files.writeString(file, shipped);
        assertEquals(List.of(), HazelcastFile.read(file).switchedOff());
    }
}

package dev.vedette.membership;

import com.hazelcast.config.Config;
import com.hazelcast.config.InterfacesConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.XmlConfigBuilder;
import com.hazelcast.internal.util.AddressUtil;
import dev.vedette.file.Resources;
import dev.vedette.process.log.JulBridge;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.tls.TlsSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * A {@code cluster.xml} that has been parsed and validated for this host. The format is Hazelcast's XML, with Vedette's
 * defaults for unset properties.
 */
public final class HazelcastFile {

    /** The property that sets the event bus port of the process that holds Hazelcast's first port. */
    static final String BUS_PORT = "vedette.bus.port";

    /** The default offset of the event bus port from Hazelcast's port. */
    private static final int BUS_PORT_DISTANCE = 10;

    /** The size of the port range shared by a host's event buses. */
    static final int BUS_PORTS = 10;

    private static final Pattern ELEMENT_IN_MESSAGE = Pattern.compile("element '(?:\\{\"[^\"]*\":)?([^'}]+)}?'");

    private final Path path;
    private final Config config;
    private final List<String> switchedOff;
    private final MemberKeys keys;

    private HazelcastFile(Path path, Config config, List<String> switchedOff, MemberKeys keys) {
        this.path = path;
        this.config = config;
        this.switchedOff = switchedOff;
        this.keys = keys;
    }

    /**
     * Reads and validates the file. Slow in a cold JVM.
     *
     * @throws IOException if the file cannot be used on this host; the message is one line for the operator and names
     *     the file
     */
    public static HazelcastFile read(Path path) throws IOException {
        return parse(path, bytes(path));
    }

    /** Returns the shipped configuration with these members. */
    public static HazelcastFile ofHosts(String clusterName, List<String> hosts, InetAddress own) throws IOException {
        try (InputStream shipped = Resources.open(HazelcastFile.class, "/cluster.xml")) {
            HazelcastFile file = parse(Path.of("cluster.xml"), shipped.readAllBytes());
            file.config.setClusterName(clusterName).setProperty("hazelcast.local.localAddress", own.getHostAddress());
            file.config.getNetworkConfig().getInterfaces().setEnabled(false);
            file.config.getNetworkConfig().getJoin().getTcpIpConfig().setMembers(hosts);
            return file;
        }
    }

    private static HazelcastFile parse(Path path, byte[] text) throws IOException {
        JulBridge.install();
        Config config;
        try {
            checkXml(text);
            config = new XmlConfigBuilder(new ByteArrayInputStream(text)).build();
            HazelcastDefaults.apply(config);
        } catch (SAXParseException e) {
            throw unusable(path, "line " + e.getLineNumber() + ": " + e.getMessage(), e);
        } catch (SAXException | IOException | RuntimeException e) {
            throw unusable(path, reason(e, text), e);
        }
        checkInterfaces(path, config);
        if (config.getAdvancedNetworkConfig().isEnabled()) {
            throw unusable(path, "<advanced-network> is not supported; use <network>", null);
        }
        HazelcastFile file = new HazelcastFile(path, config, UnusedFeatures.switchOff(config), MemberKeys.NONE);
        file.busPort(config.getNetworkConfig().getPort());
        return file;
    }

    private static byte[] bytes(Path path) throws IOException {
        try {
            if (Files.isDirectory(path)) {
                throw unusable(path, "it is a directory", null);
            }
            return Files.readAllBytes(path);
        } catch (NoSuchFileException e) {
            throw unusable(path, "no such file", e);
        } catch (AccessDeniedException e) {
            throw unusable(path, "permission denied", e);
        }
    }

    /**
     * Checks that the XML is well-formed. Hazelcast's parser would write to standard error and omit the line number.
     */
    private static void checkXml(byte[] text) throws SAXException, IOException {
        try {
            SAXParserFactory.newInstance().newSAXParser().parse(new ByteArrayInputStream(text), new DefaultHandler() {
                @Override
                public InputSource resolveEntity(@Nullable String publicId, @Nullable String systemId) {
                    return new InputSource(new StringReader("")); // Never fetch external entities.
                }
            });
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static IOException unusable(Path path, String reason, @Nullable Throwable cause) {
        return new IOException("Cannot use the cluster configuration " + name(path) + ": " + reason, cause);
    }

    /** Returns the path as it was typed, regardless of the locale. */
    private static String name(Path path) {
        return ByteText.decode(BytePath.text(path));
    }

    /** Shortens an error from Hazelcast or the schema validator, and adds the line number if it can be found. */
    private static String reason(Exception failure, byte[] text) {
        String message =
                String.valueOf(failure.getMessage()).replaceAll("\\s+", " ").strip();
        Matcher element = ELEMENT_IN_MESSAGE.matcher(message);
        message = message.replaceFirst("^cvc-[A-Za-z0-9.-]+: ", "")
                .replaceAll("\\{\"[^\"]*\":([^}]+)}", "$1")
                .replaceFirst("\\. One of '.*", ".");
        if (!element.find()) {
            return message;
        }
        String xml = new String(text, StandardCharsets.ISO_8859_1);
        Matcher tag = Pattern.compile("<" + Pattern.quote(element.group(1)) + "[\\s/>]")
                .matcher(xml);
        return tag.find() ? "line " + xml.substring(0, tag.start()).lines().count() + ": " + message : message;
    }

    /**
     * Checks early that the host has a configured interface. Hazelcast would fail only after the node has started
     * serving.
     */
    private static void checkInterfaces(Path path, Config config) throws IOException {
        InterfacesConfig interfaces = config.getNetworkConfig().getInterfaces();
        if (!interfaces.isEnabled() || config.getProperty("hazelcast.local.localAddress") != null) {
            return;
        }
        List<String> own = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .toList();
        if (own.stream().noneMatch(address -> AddressUtil.matchAnyInterface(address, interfaces.getInterfaces()))) {
            throw unusable(
                    path,
                    "this host has no address that matches <interface>"
                            + String.join("</interface>, <interface>", interfaces.getInterfaces())
                            + "</interface>; its addresses are "
                            + own.stream().sorted().collect(Collectors.joining(", ")),
                    null);
        }
    }

    /** Returns a copy that uses these keys to protect the event bus. */
    public HazelcastFile with(MemberKeys protection) {
        return new HazelcastFile(path, config, switchedOff, protection);
    }

    /** Returns this configuration with TLS on the event bus. A certificate from the {@link MemberKeys} stays in use. */
    public HazelcastFile orTls(TlsSettings.Identity identity, Path authorities) throws IOException {
        return with(keys.orTls(identity, authorities));
    }

    /** Returns whether a secret or TLS protects the event bus. */
    public boolean isProtected() {
        return keys.protectBus();
    }

    /** Returns a value for this purpose from each cluster secret, the current one first. The list is empty without a secret. */
    public List<String> deriveFromSecret(String purpose) {
        return keys.derive(purpose);
    }

    /** Replaces the members that are searched for, also by a running instance. Thread-safe. */
    public void setHosts(List<String> hosts) {
        config.getNetworkConfig().getJoin().getTcpIpConfig().setMembers(hosts);
    }

    /** Returns the Hazelcast features that the file enables but Vedette has disabled. */
    List<String> switchedOff() {
        return switchedOff;
    }

    MemberKeys keys() {
        return keys;
    }

    /** Returns Hazelcast's configuration. Only one instance at a time may use it. */
    Config config() {
        return config;
    }

    /**
     * Returns the event bus port for the process whose Hazelcast port is {@code memberPort}. Member ports are unique on
     * a host, so the derived ports are too.
     */
    int busPort(int memberPort) throws IOException {
        NetworkConfig network = config.getNetworkConfig();
        String given = config.getProperty(BUS_PORT);
        int first = network.getPort() + BUS_PORT_DISTANCE;
        if (given != null) {
            try {
                first = Integer.parseInt(given.strip());
            } catch (NumberFormatException e) {
                throw unusable(path, "the property " + BUS_PORT + " must be a port number, but is '" + given + "'", e);
            }
        }
        int port = first + memberPort - network.getPort();
        if (first < 1 || port > 65_535) {
            throw unusable(path, "event bus port " + port + " is out of range", null);
        }
        return port;
    }

    @Override
    public String toString() {
        return name(path);
    }
}

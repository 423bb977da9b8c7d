package dev.vedette.membership;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.hazelcast.cluster.Address;
import com.hazelcast.nio.MemberSocketInterceptor;
import dev.vedette.net.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes both ends of a Hazelcast connection prove the cluster secret, before Hazelcast reads its first byte.
 *
 * <ol>
 *   <li>The caller sends Hazelcast's header, which a member without a secret merely echoes.
 *   <li>The listener sends {@link #CHALLENGE} and a nonce.
 *   <li>The caller sends {@link #CHALLENGE}, its own nonce, the address that it has dialed, and an HMAC of that address and both nonces.
 *   <li>The listener sends a verdict and, on success, its own HMAC.
 * </ol>
 *
 * <p>A peer that merely connects receives nothing that depends on the secret. The address keeps it from relaying a proof that a member has
 * sent to its own port. As on the event bus, each side proves its first secret and accepts either of its two. Thread-safe; the methods block.
 */
final class MemberAdmission implements MemberSocketInterceptor {

    /** The protocol header that both sides of a Hazelcast member connection send first. */
    static final byte[] GREETING = "HZC".getBytes(US_ASCII);

    /** The header of this handshake, as long as {@link #GREETING}. */
    static final byte[] CHALLENGE = "VS1".getBytes(US_ASCII);

    private static final String HMAC = "HmacSHA256";
    private static final int NONCE_BYTES = 32;
    private static final int PROOF_BYTES = 32;
    private static final int READ_MILLIS = 3000;

    private static final int ACCEPTED = 0;
    private static final int WRONG_PROOF = 1;
    private static final int WRONG_ADDRESS = 2;

    /** Members retry every second, so a refusal is logged again only after this time. */
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int LOGGED_MAX = 1000;

    private static final String NO_SECRET = "it has no cluster secret, or runs an earlier release."
            + " Start it with the same --cluster-secret-file, or finish the upgrade";
    private static final String OTHER_SECRET =
            "it has a different cluster secret. Use the same --cluster-secret-file on all members";
    private static final String NO_OWN_SECRET =
            "it requires the cluster secret, but this process was started without --cluster-secret-file";
    private static final String OTHER_ADDRESS =
            "the connection was forwarded from an address that the listening member does not announce."
                    + " Behind NAT, set that member's <public-address> in cluster.xml";

    /** The peer has answered, and cannot be a member of this cluster. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        private RefusedException(String message) {
            super(message);
        }
    }

    private final List<String> keys;
    private final Supplier<Address> announced;
    private final System.Logger log;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Long> loggedNanos = new HashMap<>();

    /**
     * Creates the handshake of one member.
     *
     * @param announced supplies the address under which the other members know this one
     */
    MemberAdmission(MemberKeys keys, Supplier<Address> announced, System.Logger log) {
        this.keys = keys.derive("hazelcast admission");
        this.announced = announced;
        this.log = log;
    }

    @Override
    public void init(Properties unused) {}

    @Override
    public void onConnect(Socket socket) throws IOException {
        socket.setSoTimeout(READ_MILLIS);
        socket.getOutputStream().write(GREETING);
        answer(socket, read(socket, GREETING.length));
    }

    /** Continues as the caller, after the listener has replied to the greeting with this header. */
    void answer(Socket socket, byte[] header) throws IOException {
        if (!Arrays.equals(header, CHALLENGE)) {
            if (keys.isEmpty()) {
                return;
            }
            throw refuse(socket, NO_SECRET);
        }
        socket.setSoTimeout(READ_MILLIS);
        byte[] theirNonce = read(socket, NONCE_BYTES);
        if (keys.isEmpty()) {
            socket.getOutputStream().write(GREETING); // The listener then logs the cause too.
            throw refuse(socket, NO_OWN_SECRET);
        }
        Transcript transcript = new Transcript(theirNonce, nonce(), name(socket.getInetAddress(), socket.getPort()));
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        message.writeBytes(CHALLENGE);
        message.writeBytes(transcript.callerNonce);
        new DataOutputStream(message).writeUTF(transcript.dialed);
        message.writeBytes(transcript.proof(keys.getFirst(), "caller"));
        message.writeTo(socket.getOutputStream());

        int verdict = read(socket, 1)[0];
        if (verdict != ACCEPTED || !verifies(transcript, "listener", read(socket, PROOF_BYTES))) {
            throw refuse(socket, verdict == WRONG_ADDRESS ? OTHER_ADDRESS : OTHER_SECRET);
        }
        socket.setSoTimeout(0);
    }

    @Override
    public void onAccept(Socket socket) throws IOException {
        socket.setSoTimeout(READ_MILLIS);
        if (!Arrays.equals(read(socket, GREETING.length), GREETING)) {
            throw refuse(socket, "it is a Hazelcast client or another program. Only members may connect");
        }
        byte[] nonce = nonce();
        send(socket, CHALLENGE, nonce);
        if (!Arrays.equals(read(socket, CHALLENGE.length), CHALLENGE)) {
            throw refuse(socket, NO_SECRET);
        }
        Transcript transcript = new Transcript(
                nonce, read(socket, NONCE_BYTES), new DataInputStream(socket.getInputStream()).readUTF());
        if (!verifies(transcript, "caller", read(socket, PROOF_BYTES))) {
            socket.getOutputStream().write(WRONG_PROOF);
            throw refuse(socket, OTHER_SECRET);
        }
        if (!isOwn(transcript.dialed, socket)) {
            socket.getOutputStream().write(WRONG_ADDRESS);
            throw refuse(socket, OTHER_ADDRESS);
        }
        send(socket, new byte[] {ACCEPTED}, transcript.proof(keys.getFirst(), "listener"));
        socket.setSoTimeout(0);
    }

    private boolean isOwn(String dialed, Socket socket) throws IOException {
        return dialed.equals(name(socket.getLocalAddress(), socket.getLocalPort()))
                || dialed.equals(
                        name(announced.get().getInetAddress(), announced.get().getPort()));
    }

    /** Omits an IPv6 zone, which differs between hosts. */
    private static String name(InetAddress ip, int port) {
        return new HostPort(ip.getHostAddress().replaceFirst("%.*", ""), port).bracketed();
    }

    private boolean verifies(Transcript transcript, String role, byte[] proof) {
        return keys.stream().anyMatch(key -> MessageDigest.isEqual(transcript.proof(key, role), proof));
    }

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Transcript(byte[] listenerNonce, byte[] callerNonce, String dialed) {
        byte[] proof(String key, String role) {
            try {
                Mac mac = Mac.getInstance(HMAC);
                mac.init(new SecretKeySpec(key.getBytes(US_ASCII), HMAC));
                mac.update(listenerNonce);
                mac.update(callerNonce);
                return mac.doFinal((role + " " + dialed).getBytes(UTF_8));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Every JDK has " + HMAC, e);
            }
        }
    }

    private byte[] nonce() {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        return nonce;
    }

    /** Reads without a buffer, because the bytes after the handshake belong to Hazelcast. */
    private static byte[] read(Socket socket, int length) throws IOException {
        byte[] bytes = new byte[length];
        new DataInputStream(socket.getInputStream()).readFully(bytes);
        return bytes;
    }

    /** Writes both parts at once, so that Nagle's algorithm does not delay the second. */
    private static void send(Socket socket, byte[] first, byte[] second) throws IOException {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        socket.getOutputStream().write(both);
    }

    private synchronized RefusedException refuse(Socket socket, String cause) {
        String line = "No Hazelcast connection with the process at "
                + HostPort.canonical(socket.getInetAddress().getHostAddress()) + ": " + cause + ".";
        long now = System.nanoTime();
        loggedNanos.values().removeIf(logged -> now - logged > REPEAT_NANOS);
        if (loggedNanos.size() < LOGGED_MAX && loggedNanos.putIfAbsent(line, now) == null) {
            log.log(Level.WARNING, line);
        }
        return new RefusedException(line);
    }
}

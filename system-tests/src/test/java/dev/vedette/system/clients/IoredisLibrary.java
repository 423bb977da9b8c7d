package dev.vedette.system.clients;

import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.NpmProject;
import dev.vedette.testkit.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** ioredis, in a process that reads one request per line; see src/test/ioredis/client.js. */
final class IoredisLibrary implements Library {

    /** The process times out on its own after {@link #PATIENCE_MILLIS}. This limit is for a process that hangs. */
    private static final int ANSWER_MILLIS_MAX = 5 * PATIENCE_MILLIS;

    private final Process process;
    private final Writer orders;
    private final AtomicLong lastOrder = new AtomicLong();
    private final Map<Long, CompletableFuture<String>> awaited = new ConcurrentHashMap<>();
    private final Map<String, Consumer<String>> listeners = new ConcurrentHashMap<>();

    private IoredisLibrary(Sentinels through, int protocol) throws Exception {
        Path program = NpmProject.install("ioredis", "client.js");
        String ports = through.ports().stream().map(String::valueOf).collect(Collectors.joining(","));
        Certificates certificates = through.certificates();
        process = Program.of(
                        "node",
                        program.toString(),
                        Deployment.MASTER,
                        ports,
                        Integer.toString(protocol),
                        Integer.toString(PATIENCE_MILLIS),
                        certificates == null ? "" : certificates.authority().toString())
                .startPiped(program.resolveSibling("stderr-" + protocol));
        orders = process.outputWriter(StandardCharsets.UTF_8);
        Thread reader = new Thread(this::readAnswers, "ioredis answers");
        reader.setDaemon(true);
        reader.start();
    }

    static Library resp3(Sentinels through) throws Exception {
        return new IoredisLibrary(through, 3);
    }

    static Library resp2(Sentinels through) throws Exception {
        return new IoredisLibrary(through, 2);
    }

    /** Every line is {@code ok ORDER TEXT}, {@code failed ORDER TEXT} or {@code message LISTENER TEXT}. */
    private void readAnswers() {
        try (BufferedReader answers =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                String[] parts = line.split(" ", 3);
                switch (parts[0]) {
                    case "message" ->
                        Objects.requireNonNull(listeners.get(parts[1])).accept(parts[2]);
                    case "ok" -> awaited(parts[1]).complete(parts[2]);
                    default -> awaited(parts[1]).completeExceptionally(new IOException(parts[2]));
                }
            }
        } catch (IOException ended) {
            // The process has gone; pending requests are failed below.
        }
        awaited.values().forEach(answer -> answer.completeExceptionally(new IOException("ioredis ended")));
    }

    private CompletableFuture<String> awaited(String order) {
        return Objects.requireNonNull(awaited.remove(Long.valueOf(order)), order);
    }

    private String order(String words) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        long number = lastOrder.incrementAndGet();
        CompletableFuture<String> answer = new CompletableFuture<>();
        awaited.put(number, answer);
        synchronized (orders) {
            orders.write(number + " " + words + "\n");
            orders.flush();
        }
        return answer.get(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }

    @Override
    public void write(String key, long number) throws Exception {
        order("write " + key + " " + number);
    }

    @Override
    public void listen(String channel, Consumer<String> messages) throws Exception {
        listeners.put("master", messages);
        order("listen " + channel);
    }

    @Override
    public void listenAtSentinel(String channel, Consumer<String> messages) throws Exception {
        listeners.put("sentinel", messages);
        order("listenAtSentinel " + channel);
    }

    @Override
    public String masterFieldAtSentinel(String field) throws Exception {
        return order("masterField " + field);
    }

    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }
}

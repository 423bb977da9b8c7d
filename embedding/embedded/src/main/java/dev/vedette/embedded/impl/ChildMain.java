package dev.vedette.embedded.impl;

import dev.vedette.embedded.impl.Frames.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * The main class of a child process. Serves requests from standard input until its end, which the OS also signals when
 * the parent is killed.
 */
public final class ChildMain {

    /** Standard output, which is reserved for messages. */
    private static final PrintStream PARENT = System.out;

    private ChildMain() {}

    /** Runs the node host. Takes no arguments. */
    public static void main(String[] arguments) throws IOException {
        System.setOut(System.err);
        try {
            serve(new InProcessHost(ParentLogger::new));
        } catch (RuntimeException | LinkageError e) {
            System.err.println(e);
        } finally {
            System.exit(0);
        }
    }

    private static void serve(Host host) throws IOException {
        // A hook, because Ctrl-C signals the child too.
        Runtime.getRuntime().addShutdownHook(new Thread(host::close, "vedette-close"));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            List<String> request = Frames.decode(line);
            if (request == null) {
                throw new IllegalArgumentException("Invalid request: " + line);
            }
            try {
                send(Kind.REPLY, host.call(request));
            } catch (IllegalArgumentException e) {
                send(Kind.ILLEGAL_ARGUMENT, List.of(String.valueOf(e.getMessage())));
            } catch (IllegalStateException e) {
                send(Kind.ILLEGAL_STATE, List.of(String.valueOf(e.getMessage())));
            } catch (RuntimeException e) {
                send(Kind.FAILED, List.of(String.valueOf(e.getMessage())));
            }
        }
    }

    private static void send(Kind kind, List<String> fields) {
        List<String> message = new ArrayList<>(fields);
        message.add(0, kind.name());
        // The first line break ends any line that an agent has left unfinished.
        PARENT.print("\n" + Frames.encode(message) + "\n");
        PARENT.flush();
    }

    /** Forwards all records to the parent's logger of the same name, which applies its own threshold. */
    private record ParentLogger(String name) implements System.Logger {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(
                Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {
            StringWriter text = new StringWriter().append(message);
            if (thrown != null) {
                thrown.printStackTrace(new PrintWriter(text.append('\n')));
            }
            send(Kind.LOG, List.of(name, level.name(), text.toString()));
        }

        @Override
        public void log(
                Level level,
                @Nullable ResourceBundle bundle,
                @Nullable String format,
                @Nullable Object @Nullable ... arguments) {
            boolean plain = format == null || arguments == null || arguments.length == 0;
            log(level, bundle, plain ? format : MessageFormat.format(format, arguments), (Throwable) null);
        }
    }
}

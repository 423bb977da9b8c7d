package dev.vedette.launcher.cli;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import io.vertx.core.buffer.Buffer;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders replies as redis-cli does. All text has one byte per char, and a null reply is nil. */
final class ReplyFormat {

    private ReplyFormat() {}

    /** Returns the format for scripts: bare values, one per line. */
    static String raw(@Nullable Response reply) {
        if (reply == null) {
            return "";
        }
        if (isAggregate(reply)) {
            return elements(reply).stream().map(ReplyFormat::raw).collect(Collectors.joining("\n"));
        }
        return reply.type() == ResponseType.BULK ? ByteText.of(reply.toBytes()) : reply.toString();
    }

    /** Returns the format for terminals: types, quoted strings and numbered elements. */
    static String typed(@Nullable Response reply) {
        if (reply == null) {
            return "(nil)";
        }
        return switch (reply.type()) {
            case SIMPLE -> reply.toString();
            case ERROR -> "(error) " + reply;
            case BOOLEAN -> "(" + reply.toBoolean() + ")";
            case NUMBER -> (reply.toNumber() instanceof Double ? "(double) " : "(integer) ") + reply;
            case BULK -> Quoting.quote(reply.toBytes());
            case MULTI, PUSH, ATTRIBUTE -> numbered(elements(reply));
        };
    }

    private static String numbered(List<@Nullable Response> elements) {
        if (elements.isEmpty()) {
            return "(empty array)";
        }
        int width = Integer.toString(elements.size()).length();
        List<String> lines = new ArrayList<>();
        for (Response element : elements) {
            String number = Integer.toString(lines.size() + 1);
            lines.add(" ".repeat(width - number.length()) + number + ") "
                    + typed(element).replace("\n", "\n" + " ".repeat(width + 2)));
        }
        return String.join("\n", lines);
    }

    static boolean isAggregate(Response reply) {
        return switch (reply.type()) {
            case MULTI, PUSH, ATTRIBUTE -> true;
            default -> false;
        };
    }

    /** Returns the elements of an array, or the alternating keys and values of a RESP3 map. */
    private static List<@Nullable Response> elements(Response reply) {
        List<@Nullable Response> elements = new ArrayList<>();
        if (reply.type() == ResponseType.MULTI && !reply.isArray()) {
            for (Buffer key : reply.getBinaryKeys()) {
                elements.add(new Key(key));
                elements.add(reply.get(key));
            }
        } else {
            reply.forEach(elements::add);
        }
        return elements;
    }

    private record Key(Buffer name) implements Response {
        @Override
        public ResponseType type() {
            return ResponseType.BULK;
        }

        @Override
        public byte[] toBytes() {
            return name.getBytes();
        }
    }
}

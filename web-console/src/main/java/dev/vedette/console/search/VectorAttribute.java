package dev.vedette.console.search;

import static dev.vedette.console.client.ReplyFields.bytes;
import static dev.vedette.console.client.ReplyFields.field;

import dev.vedette.console.api.Refusal;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.regex.Pattern;

/** A VECTOR attribute of FT.INFO. Texts have one byte per char. */
record VectorAttribute(Reply info, boolean json) {

    static Refusal missing() {
        return new Refusal(404, Message.of("search.no-vector"));
    }

    String name() {
        return bytes(field(info, "attribute"));
    }

    /** Converts a stored value to a query parameter. Of several JSON vectors, it takes the first. */
    String blob(String value) {
        if (!json && !value.isEmpty()) {
            return value;
        }
        String[] numbers = arrays().matcher(value)
                .results()
                .findFirst()
                .orElseThrow(VectorAttribute::missing)
                .group(1)
                .split(",", -1);
        ByteBuffer blob = ByteBuffer.allocate(numbers.length * Double.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        String type = bytes(field(info, "data_type"));
        for (String text : numbers) {
            double number = Double.parseDouble(text);
            switch (type) {
                case "FLOAT64" -> blob.putDouble(number);
                case "FLOAT16" -> blob.putShort(Float.floatToFloat16((float) number));
                case "BFLOAT16" -> blob.putShort((short) ((Float.floatToIntBits((float) number) + 0x8000) >>> 16));
                case "INT8", "UINT8" -> blob.put((byte) (int) number);
                default -> blob.putFloat((float) number);
            }
        }
        return ByteText.of(Arrays.copyOf(blob.array(), blob.position()));
    }

    private Pattern arrays() {
        long dimensions = Math.max(1, ReplyFields.number(bytes(field(info, "dim"))));
        return Pattern.compile("\\[((?:[-+.\\deE]++,?+){" + dimensions + "}+)]");
    }
}

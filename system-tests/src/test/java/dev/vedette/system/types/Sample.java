package dev.vedette.system.types;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.ReplyText;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A module type with commands that create, change and read a value. Each constant is named after its ACL category. */
public enum Sample {
    JSON("ReJSON-RL", "JSON.SET KEY $ {\"name\":\"é\",\"list\":[]}", "JSON.ARRAPPEND KEY $.list #", "JSON.GET KEY"),
    BLOOM("MBbloom--", "BF.RESERVE KEY 0.001 100", "BF.ADD KEY #", "BF.INFO KEY"),
    CUCKOO("MBbloomCF", "CF.RESERVE KEY 100", "CF.ADD KEY #", "CF.INFO KEY"),
    CMS("CMSk-TYPE", "CMS.INITBYDIM KEY 100 3", "CMS.INCRBY KEY item #", "CMS.QUERY KEY item"),
    // So few buckets that items collide, which makes the decay draw random numbers.
    TOPK("TopK-TYPE", "TOPK.RESERVE KEY 3 4 2 0.9", "TOPK.INCRBY KEY # #", "TOPK.LIST KEY WITHCOUNT"),
    SEARCH(
            "trietype0",
            "FT.SUGADD KEY wörd 2 PAYLOAD p",
            "FT.SUGADD KEY w# #",
            "FT.SUGGET KEY w WITHSCORES WITHPAYLOADS"),
    TIMESERIES("TSDB-TYPE", "TS.CREATE KEY CHUNK_SIZE 128 LABELS room hall", "TS.ADD KEY # #.5", "TS.RANGE KEY - +"),
    ARRAY("array", "ARSET KEY 99999999999 far", "ARINSERT KEY #", "ARSCAN KEY 0 99999999999"),
    VECTORSET("vectorset", "VADD KEY VALUES 2 -1 0 first SETATTR {}", "VADD KEY VALUES 2 # 1 e#", "VRANGE KEY - +"),
    TDIGEST("TDIS-TYPE", "TDIGEST.CREATE KEY", "TDIGEST.ADD KEY #", "TDIGEST.QUANTILE KEY 0 0.5 1");

    final String type;
    private final String create;
    private final String write;
    private final String read;

    Sample(String type, String create, String write, String read) {
        this.type = type;
        this.create = create;
        this.write = write;
        this.read = read;
    }

    public String category() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns a command that changes the value if the positive number is new. */
    public String[] write(String key, int number) {
        return write.replace("#", Integer.toString(number)).replace("KEY", key).split(" ");
    }

    String[] read(String key) {
        return read.replace("KEY", key).split(" ");
    }

    void create(TestClient client, String key) throws IOException {
        succeed(client, create.replace("KEY", key).split(" "));
        succeed(client, write(key, 1));
    }

    List<String> content(TestClient client, String key) throws IOException {
        return ReplyText.lines(succeed(client, read(key)), false);
    }

    static Reply succeed(TestClient client, String... command) throws IOException {
        Reply reply = client.call(command);
        assertFalse(reply.isError(), () -> String.join(" ", command) + ": " + reply);
        return reply;
    }

    /** Creates a key of each type. Its name is the prefix and the category. */
    public static void createAll(TestClient client, String prefix) throws IOException {
        for (Sample sample : values()) {
            sample.create(client, prefix + sample.category());
        }
    }

    /** Writes 150 numbers to each key of {@link #createAll}, which makes the filters grow. */
    static void changeAll(TestClient client, String prefix, int first) throws IOException {
        List<byte[][]> commands = new ArrayList<>();
        for (Sample sample : values()) {
            for (int number = first; number < first + 150; number++) {
                commands.add(Stream.of(sample.write(prefix + sample.category(), number))
                        .map(ByteText::bytes)
                        .toArray(byte[][]::new));
            }
        }
        client.pipeline(commands).forEach(reply -> assertFalse(reply.isError(), reply::toString));
    }

    /** Returns the read reply and the digest of each key of {@link #createAll}. */
    static List<String> contentOfAll(TestClient client, String prefix) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Sample sample : values()) {
            lines.addAll(sample.content(client, prefix + sample.category()));
            lines.addAll(ReplyText.lines(succeed(client, "DEBUG", "DIGEST-VALUE", prefix + sample.category()), false));
        }
        return lines;
    }
}

package dev.vedette.extensions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.store.sharding.migration.DivergenceTest;
import dev.vedette.store.sharding.migration.WriteGenerator;
import dev.vedette.store.type.RegisteredTypes;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the write commands of the store and of all extensions on off-heap values, with long arguments among the short ones. */
class LargeValueDivergenceTest extends DivergenceTest {

    private static final int ELEMENTS = 600;

    /**
     * Builds a large value for a command group.
     *
     * @param commands separated by semicolons
     * @param element appended to the last command {@link #ELEMENTS} times, with a number in place of {@code #}
     */
    private record Recipe(String group, String commands, String element) {}

    private static final String PADDING = "p".repeat(30);
    private static final List<Recipe> RECIPES = List.of(
            new Recipe("string", "SETRANGE KEY 70000 x", ""),
            new Recipe("bitmap", "SETBIT KEY 300000 1", ""),
            new Recipe("hyperloglog", "PFADD KEY", " a# b# c# d# e#"),
            new Recipe("list", "RPUSH KEY", " # " + PADDING),
            new Recipe("set", "SADD KEY", " # #" + PADDING),
            new Recipe("sorted-set", "ZADD KEY", " # # 1 #" + PADDING),
            new Recipe("geo", "GEOADD KEY", " 13.# 13.# #" + PADDING),
            new Recipe("hash", "HSET KEY", " # " + PADDING),
            new Recipe("stream", ("XADD KEY * f " + PADDING.repeat(8) + ";").repeat(60) + "XGROUP CREATE KEY g 0", ""),
            new Recipe(
                    "json",
                    "JSON.SET KEY $ {\"a\":[],\"b\":\"s\"};JSON.ARRAPPEND KEY $.a",
                    " {\"a\":#,\"c\":\"" + PADDING + "\"}"),
            new Recipe(
                    "search",
                    IntStream.range(0, 60)
                            .mapToObj(i -> "FT.SUGADD KEY " + i + " 1 PAYLOAD " + PADDING.repeat(8))
                            .collect(Collectors.joining(";")),
                    ""),
            new Recipe("timeseries", "TS.CREATE KEY ENCODING UNCOMPRESSED CHUNK_SIZE 1024;TS.MADD", " KEY # #"),
            new Recipe("array", "ARSET KEY 0", " # " + PADDING),
            new Recipe(
                    "vectorset",
                    IntStream.range(0, 60)
                            .mapToObj(i -> "VADD KEY VALUES 1 " + i + " " + i)
                            .collect(Collectors.joining(";")),
                    ""),
            new Recipe("bf", "BF.INSERT KEY CAPACITY 30000 ITEMS", " #"),
            new Recipe("cf", "CF.INSERT KEY CAPACITY 30000 ITEMS", " #"),
            new Recipe("cms", "CMS.INITBYDIM KEY 5000 2;CMS.INCRBY KEY", " # #"),
            new Recipe("topk", "TOPK.RESERVE KEY 300 2000 2 0.9;TOPK.ADD KEY", " #" + PADDING),
            new Recipe("tdigest", "TDIGEST.CREATE KEY COMPRESSION 300;TDIGEST.ADD KEY", " # -# 0.#"));

    private static final List<String> LONG_ARGUMENTS = List.of("m".repeat(1100), "l".repeat(5000), "h".repeat(70_000));
    private static final List<String> FILLING = List.of(
            "append",
            "setrange",
            "hset",
            "rpush",
            "sadd",
            "zadd",
            "xadd",
            "xreadgroup",
            "json.set",
            "topk.add",
            "copy");
    private static final List<String> VALUES = List.of(
            "json:path = $ $.a $.a $.b $.b $.c $.a[0] $.a[-1] $.a[300].c $.a[::200] $.a[::200].a",
            "json = 1 true null [] {\"a\":[1,2]} \"" + "j".repeat(5000) + "\" [" + "12345,".repeat(2000) + "0]",
            "json-string = \"s\" \"" + "s".repeat(5000) + "\"",
            "json:number cms:increment topk:increment cms:weight tdigest:value = 0 1 2 200",
            "item search:string search:payload = a b c 1 2",
            "error_rate error probability decay = 0.01 0.3",
            "timeseries:timestamp timeseries:from timeseries:to = 0 5 300 599 700 *",
            "retention max-time-diff max-value-diff alignment sample amount duration = 0 1 50",
            "timeseries:size = 48 4096",
            "aggregator timeseries:label timeseries:value = sum twa",
            "array:index array:start array:end = 0 1 2 300 1199 1200 5000",
            "array:size = 3 700",
            "vector = abcd",
            "vadd:count component dimensions effort = 1",
            "links = 16",
            "attributes = {} " + "a".repeat(5000),
            "capacity = 4 30000",
            "expansion bucketsize maxiterations depth = 1 2 2",
            "cms:width topk:width = 5000",
            "topk compression = 2 300",
            "iterator = 5001 18000",
            "alias definition request = SCHEMA ADD a TAG",
            "data = " + "d".repeat(5000));

    /** The runs with small values check that every command takes effect. This one is too short for that. */
    @Override
    protected int commands() {
        return 15_000;
    }

    @Override
    protected WriteGenerator generator(Random random, MemoryServer master) {
        return new WriteGenerator(
                random, master, RECIPES.stream().map(Recipe::group).toList(), FILLING, VALUES) {
            @Override
            protected String value(Command command, String name) {
                return name.matches("value|element|pivot|field|member|item") && random.nextInt(6) == 0
                        ? LONG_ARGUMENTS.get(random.nextInt(LONG_ARGUMENTS.size()))
                        : super.value(command, name);
            }
        };
    }

    /** Rebuilds one of the two keys of each group, because the generated commands soon shrink or delete it. */
    @Override
    protected void prepareBatch(MemoryServer master) {
        MemoryClient client = master.client();
        Set<String> largeTypes = new HashSet<>();
        for (Recipe recipe : RECIPES) {
            String key = "{t}" + recipe.group + 1;
            StringBuilder commands = new StringBuilder("DEL KEY;" + recipe.commands);
            IntStream.range(0, ELEMENTS)
                    .forEach(i -> commands.append(recipe.element.replace("#", Integer.toString(i))));
            for (String command : commands.toString().replace("KEY", key).split(";", -1)) {
                Reply reply = Objects.requireNonNull(client.command(command.split(" ", -1)));
                assertFalse(reply.isError(), () -> key + ": " + reply);
            }
            Object entry = master.store.dataset.keyspace.database(0).peekRaw(ByteText.bytes(key), 0, key.length());
            Value value = Entries.value(Objects.requireNonNull(entry));
            if (value != null && value.blobBytes() > Entries.PACKED_VALUE_BYTES_MAX) {
                largeTypes.add(value.typeName());
            }
        }
        client.close();
        assertEquals(RegisteredTypes.names(), largeTypes, "types that have an off-heap value");
    }
}

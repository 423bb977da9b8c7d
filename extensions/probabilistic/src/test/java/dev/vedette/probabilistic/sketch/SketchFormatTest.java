package dev.vedette.probabilistic.sketch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.vedette.commands.Errors;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.resp.Reply;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the fields of each stored form, which Redis must load and which earlier versions kept as opaque values. */
class SketchFormatTest {

    private final SketchServer server = new SketchServer("rdbcompression no");

    /** Returns a DUMP payload. Each field starts with its kind: unsigned, double, or string in hexadecimal. */
    private static byte[] payload(String type, int version, String fields) {
        return DumpPayload.write(false, out -> {
            ModuleWriter module = new ModuleWriter(out, type, version);
            for (String field : fields.split(" ", -1)) {
                String text = field.substring(1);
                switch (field.charAt(0)) {
                    case 'u' -> module.unsigned(Long.parseLong(text));
                    case 'd' -> module.doubleValue(Double.parseDouble(text));
                    default -> module.string(HexFormat.of().parseHex(text.replace("_", "")));
                }
            }
            module.end();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "MBbloom--, 4, BF.RESERVE k 0.1 10, BF.ADD k item1, u1 u1 u5 u2 u10 d0.05 u5 d0x1.8f0de9ed4f74ap2 u64 u0 s0108008000042000 u1",
        "MBbloomCF, 4, CF.RESERVE k 8, CF.ADD k item1, u1 u4 u1 u0 u2 u20 u1 u4 s0000000007000000",
        "CMSk-TYPE, 0, CMS.INITBYDIM k 1 2, CMS.INCRBY k x 5, u1 u2 u5 s05000000_05000000",
        "TopK-TYPE, 0, TOPK.RESERVE k 1 1 1 0.9, TOPK.INCRBY k apple 3, u1 u1 u1 d0.9 sb699b324_03000000"
                + " sb699b324_05000000_0000000000000000_03000000_00000000 s6170706c6500",
        "TDIS-TYPE, 0, TDIGEST.CREATE k, TDIGEST.ADD k 7 3, d100 d3 d7 u610 u2 u0 u1 d2 d0 d3 d7 d1 d1"
    })
    void aValueHasTheFieldsOfRedis(String type, int version, String create, String add, String fields) {
        byte[] payload = payload(type, version, fields);
        server.run(create);
        server.run(add);
        assertEquals(HexFormat.of().formatHex(payload), HexFormat.of().formatHex(server.dump("k")));
        assertEquals(SketchServer.OK, server.run("RESTORE r 0", payload));
        assertInstanceOf(SketchValue.class, server.value("r"));
        assertEquals(server.digest("k"), server.digest("r"));
    }

    /** A Valkey Bloom filter, a time series, a Bloom filter with 32-bit hashes, and a t-digest with unmerged nodes. */
    @ParameterizedTest
    @CsvSource({
        "bloomfltr, 1, u1 u2 d0.01 s00ff",
        "TSDB-TYPE, 8, s6b u0 u4096",
        "MBbloom--, 4, u1 u1 u1 u2 u10 d0.05 u5 d6.2 u64 u0 s0108008000042000 u1",
        "TDIS-TYPE, 0, d100 d3 d3 u610 u0 u1 u0 d0 d1"
    })
    void anUnsupportedValueStaysOpaque(String type, int version, String fields) {
        byte[] payload = payload(type, version, fields);
        assertEquals(SketchServer.OK, server.run("RESTORE k 0", payload));
        assertEquals(new Reply.Simple(type), server.run("TYPE k"));
        assertEquals(new Reply.Error(Errors.WRONGTYPE), server.run("BF.ADD k x"));
        assertEquals(new Reply.Error(Errors.WRONGTYPE), server.run("TDIGEST.ADD k 1"));
        assertArrayEquals(payload, server.dump("k"));
    }
}

"""The cases of `bench/run sweep`. A name starts with the command family, as in the command reference.

Commands are separated by ";" and arguments by spaces. Each "@" becomes the operation's number, counted from FIRST.
"""
from collections.abc import Sequence
from typing import NamedTuple

FIRST = 1_000_000
CHANNEL = "news"
KB, MB = 1000, 1_000_000


class Fill(NamedTuple):
    times: int
    commands: str


class Case(NamedTuple):
    operation: str
    data: Sequence[Fill] = ()
    depth: int = 64  # operations per pipeline
    numbers: int = 1000  # distinct values of "@"
    once: bool = False  # measures one pass over the numbers, into an empty database
    subscribers: int = 0
    idle_clients: int = 0
    cache_mib: int = 0  # the room for data, beyond which keys are evicted
    pause_seconds: float = 0  # after each pipeline
    cluster_mode: bool = False


def small(operation: str, each_key: str = "") -> Case:
    """An operation on each of 1,000 keys."""
    return Case(operation, [Fill(1000, each_key)] if each_key else [])


def large(operation: str, *data: Fill, numbers: int = 100) -> Case:
    """An operation that is long enough to need no pipeline."""
    return Case(operation, data, depth=1, numbers=numbers)


def many(count: int, arguments: str) -> str:
    """Repeats the arguments, with an index in place of each "%"."""
    return " ".join(arguments.replace("%", str(index)) for index in range(count))


def keys(count: int, prefix: str) -> str:
    return " ".join(f"{prefix}{FIRST + index}" for index in range(count))


def value(size: int) -> str:
    return "x" * size


DOCUMENT = '{"id":@,"name":"user@","tags":["a","b"],"address":{"city":"Oslo","zip":"0150"},"visits":0}'
ORDERS = "[" + many(1000, '{"id":%,"price":%.5,"item":"item%"}').replace(" ", ",") + "]"
PAGES = Fill(100, f"SET k@ {value(20 * KB)}")
BITMAPS = Fill(3, f"SET k@ {value(MB)}")
DENSE = Fill(7, "PFADD dense@ " + many(30_000, "@:%"))
SPARSE = Fill(7, "PFADD sparse@ " + many(150, "@:%"))
HASH = Fill(100, "HSET k " + many(100, "@:% value%"))
LIST = Fill(100, "RPUSH k " + many(100, "@%"))
SETS = Fill(100, f"SADD a {many(100, '@:%')}; SADD b {many(100, '@:%0')}")
SCORES = Fill(100, f"ZADD a {many(100, '%@.5 @:%')}; ZADD b {many(100, '%@ @:%0')}")
PLACES = Fill(100, "GEOADD k " + " ".join(f"10.{index:02}@ 59.{index * 37 % 100:02}@ @:{index}" for index in range(100)))
STREAM = Fill(10_000, f"XADD k @ sensor @ reading {value(50)}")
PENDING = Fill(1, "XGROUP CREATE k g 0; XREADGROUP GROUP g a STREAMS k >")
INDEX = [Fill(1, "FT.CREATE index PREFIX 1 k SCHEMA title TEXT price NUMERIC SORTABLE"), Fill(5000, "HSET k@ title book,w@ price @")]

CASES = {
    "string/set-get": small("SET k@ value; GET k@"),
    "string/incr": small("INCR k@"),
    "string/incrbyfloat": small("INCRBYFLOAT k@ 0.1"),
    "string/ranges": small("SET k@ value; APPEND k@ more; SETRANGE k@ 2 x; GETRANGE k@ 1 5"),
    "string/get/20kb": Case("GET k@", [PAGES], depth=8, numbers=100),
    "string/set/20kb": Case(PAGES.commands, depth=8),
    "string/get/600kb": large("GET k@", Fill(100, f"SET k@ {value(600 * KB)}")),
    "string/set/600kb": large(f"SET k@ {value(600 * KB)}"),
    "string/get/10mb": large("GET k@", Fill(4, f"SET k@ {value(10 * MB)}"), numbers=4),
    "string/set/10mb": large(f"SET k@ {value(10 * MB)}", numbers=4),
    "string/mget/small": small(f"MGET {keys(100, 'k')}", "SET k@ value"),
    "string/mget/20kb": large(f"MGET {keys(100, 'k')}", PAGES),

    "bitmap/small": small("SETBIT k@ 900 1; GETBIT k@ 7; BITCOUNT k@; BITPOS k@ 1; SETBIT k@ 900 0"),
    "bitmap/bitfield": small("BITFIELD k@ INCRBY u12 100 1 GET i8 0"),
    "bitmap/setbit/existing": Case("SETBIT k @00 1; SETBIT k @00 0", numbers=50_000),
    "bitmap/setbit/far": large("SETBIT k 80000000 1; DEL k"),
    "bitmap/setbit/growing": large(f"{many(80, 'SETBIT k 1%00000 1;')} DEL k"),
    "bitmap/bitcount/1mb": large("BITCOUNT k@", BITMAPS, numbers=3),
    "bitmap/bitpos/1mb": large("BITPOS k 1", Fill(1, "SETBIT k 8000000 1")),
    "bitmap/bitop/small": small("BITOP OR result k@ k@", f"SET k@ {value(100)}"),
    "bitmap/bitop/1mb": large(f"BITOP AND result {keys(3, 'k')}", BITMAPS),

    "hyperloglog/pfadd/dense": Case(f"PFADD dense{FIRST} @", [DENSE], numbers=50_000),
    "hyperloglog/pfadd/100": Case(f"PFADD dense{FIRST} {many(100, '@:%')}", [DENSE]),
    "hyperloglog/pfadd/sparse": large(many(500, "PFADD k @:%;") + "DEL k"),
    "hyperloglog/pfcount/changed": Case(f"COPY dense{FIRST} k REPLACE; PFCOUNT k", [DENSE]),
    "hyperloglog/pfcount/dense": Case(f"PFCOUNT {keys(7, 'dense')}", [DENSE]),
    "hyperloglog/pfcount/sparse": Case(f"PFCOUNT {keys(7, 'sparse')}", [SPARSE]),
    "hyperloglog/pfmerge/dense": Case(f"PFMERGE k {keys(7, 'dense')}", [DENSE]),
    "hyperloglog/pfmerge/sparse": large(f"PFMERGE k {keys(7, 'sparse')}; DEL k", SPARSE),
    "hyperloglog/pfmerge/mixed": Case(f"PFMERGE k {keys(3, 'dense')} {keys(4, 'sparse')}; DEL k", [DENSE, SPARSE]),

    "hash/small": small("HSET k@ f3 other; HINCRBY k@ count 1; HGETALL k@", f"HSET k@ {many(10, 'f% value')}"),
    "hash/hset/4kb": small(f"HSET k@ f50 {value(30)}; HSET k@ f50 {value(40)}", f"HSET k@ {many(100, 'f% ' + value(40))}"),
    "hash/hset/large": Case("HSET k @ value", numbers=100_000),
    "hash/hgetall/large": large("HGETALL k", HASH),

    "list/queue": small("LPUSH k@ job; LMOVE k@ active RIGHT LEFT; LREM active 1 job; RPUSH k@ job; BLPOP k@ 1"),
    "list/queue/20kb": Case(f"LPUSH k {value(20 * KB)}; RPOP k", [Fill(500, f"LPUSH k {value(20 * KB)}")], depth=8),
    "list/lrange/large": large("LRANGE k 0 -1", LIST),
    "list/search/large": large("LPOS k @50; LINSERT k BEFORE @50 new; LREM k 1 new", LIST),
    "list/index/large": Case("LINDEX k 5000; LSET k 3000 @", [LIST]),

    "set/small": small("SADD k@ new; SISMEMBER k@ m3; SREM k@ new; SMEMBERS k@", f"SADD k@ {many(10, 'm%')}"),
    "set/sadd/large": Case("SADD k m@", numbers=100_000),
    "set/algebra/large": large("SINTER a b; SUNIONSTORE result a b; SDIFF a b", SETS),

    "sorted-set/small": small("ZINCRBY k@ 1 m3; ZRANK k@ m5; ZRANGE k@ 0 9 WITHSCORES", f"ZADD k@ {many(50, '% m%')}"),
    "sorted-set/update/large": Case("ZADD a @ new; ZRANK a @:50; ZCOUNT a 0 5@; ZREM a new", [SCORES], numbers=100),
    "sorted-set/zrange/large": large("ZRANGE a 0 -1 WITHSCORES", SCORES),
    "sorted-set/algebra/large": large("ZUNIONSTORE result 2 a b; ZINTERSTORE result 2 a b", SCORES),

    "geo/small": small("GEOADD k@ 10.7 59.9 a 10.@ 59.@ b; GEODIST k@ a b; GEOPOS k@ b"),
    "geo/geosearch/large": large("GEOSEARCH k FROMLONLAT 10.5 59.5 BYRADIUS 15 km ASC WITHDIST", PLACES),

    "stream/xadd": small("XADD k MAXLEN ~ 1000 * sensor @"),
    "stream/xrange/large": large("XRANGE k - +", STREAM),
    "stream/xreadgroup": large(f"XGROUP SETID k g 0; XREADGROUP GROUP g a COUNT 100 STREAMS k >; XACK k g {keys(100, '')}",
                               STREAM, PENDING),
    "stream/xclaim/one": Case("XCLAIM k g b 0 @; XCLAIM k g a 0 @", [STREAM, PENDING], numbers=10_000),
    "stream/xclaim/100": large(f"XCLAIM k g b 0 {keys(100, '')}; XCLAIM k g a 0 {keys(100, '')} JUSTID", STREAM, PENDING),
    "stream/xautoclaim": large("XAUTOCLAIM k g b 0 @; XAUTOCLAIM k g a 0 @ JUSTID; XPENDING k g @ + 100", STREAM, PENDING),

    "generic/small": small("EXPIRE k@ 1000; TTL k@; RENAME k@ other; RENAME other k@; PERSIST k@", "SET k@ value"),
    "generic/scan": large("SCAN 0 COUNT 1000; KEYS *99", Fill(10_000, "SET k@ value")),
    "generic/copy-dump/large": large("COPY k other REPLACE; DUMP k", HASH),
    "generic/sort/large": large("SORT k DESC", LIST),

    "transactions/small": small("WATCH k@; MULTI; INCR k@; EXPIRE k@ 1000; EXEC"),
    "transactions/20kb": large(f"MULTI; {many(20, PAGES.commands + '; GET k@;')} EXEC", numbers=10),
    "scripting/small": small("EVAL return(redis.call('INCR',KEYS[1])) 1 k@"),
    "scripting/100kb": large(f"EVAL redis.call('SET',KEYS[1],ARGV[1])return(redis.call('GET',KEYS[1])) 1 k@ {value(100 * KB)}"),
    "pubsub/small": Case(f"PUBLISH {CHANNEL} message", subscribers=50),
    "pubsub/100kb": Case(f"PUBLISH {CHANNEL} {value(100 * KB)}", depth=2, numbers=2, subscribers=50),
    "connection/small": small("PING; SELECT 0; CLIENT SETNAME c@"),
    "server/small": small("DBSIZE; TIME; CONFIG GET maxmemory"),
    "server/info": Case("INFO", depth=8),

    "json/small": small("JSON.NUMINCRBY k@ $.visits 1; JSON.GET k@ $.address.city", f"JSON.SET k@ $ {DOCUMENT}"),
    "json/large": large(f"JSON.SET k@ $ {ORDERS}; JSON.GET k@ $[*].price"),
    "bf/small": small("BF.ADD k @; BF.EXISTS k other@"),
    "bf/large": large(f"BF.MADD k {many(1000, '@:%')}", Fill(1, "BF.RESERVE k 0.001 10000000")),
    "cf/small": small("CF.ADD k @; CF.EXISTS k @; CF.DEL k @"),
    "cf/large": large(f"CF.INSERTNX k ITEMS {many(1000, '@:%')}", Fill(1, "CF.RESERVE k 10000000")),
    "cms/small": small("CMS.INCRBY k@ item 1; CMS.QUERY k@ item", "CMS.INITBYDIM k@ 100 5"),
    "cms/large": large(f"CMS.MERGE k{FIRST} 3 {keys(3, 'k')}", Fill(3, "CMS.INITBYDIM k@ 20000 5")),
    "topk/small": Case("TOPK.ADD k @; TOPK.QUERY k @", [Fill(1, "TOPK.RESERVE k 10")]),
    "topk/large": large(f"TOPK.ADD k {many(1000, '@:%')}; TOPK.LIST k", Fill(1, "TOPK.RESERVE k 1000 10000 5 0.9")),
    "tdigest/small": Case("TDIGEST.ADD k @", [Fill(1, "TDIGEST.CREATE k")]),
    "tdigest/large": large(f"TDIGEST.ADD k {many(1000, '%.@')}; TDIGEST.QUANTILE k 0.99", Fill(1, "TDIGEST.CREATE k")),
    "timeseries/small": small("TS.ADD k@ * 1.5; TS.GET k@", "TS.CREATE k@ DUPLICATE_POLICY LAST"),
    "timeseries/large": large("TS.RANGE k - + AGGREGATION avg 100", Fill(10_000, "TS.ADD k @ @.5")),
    "timeseries/series": Case("TS.ADD k@ 1 1.5 ON_DUPLICATE LAST LABELS kind heat room @", numbers=50_000, once=True),
    "timeseries/counter": Case("TS.ADD k @000 @ ON_DUPLICATE LAST", numbers=500_000, once=True),
    "array/small": small("ARSET k@ 3 item; ARGET k@ 3", "ARINSERT k@ a b c"),
    "array/ring": Case("ARRING k 1000 item@"),
    "array/large": large("ARGETRANGE k 1000000 1001000; AROP k 0 2000000 SUM", Fill(10_000, "ARSET k @ @")),
    "array/dense": Case("ARINSERT k @", numbers=500_000, once=True),
    "array/sparse": Case("ARSET k @000 @", numbers=200_000, once=True),
    "vectorset/small": small("VSETATTR k@ a {}; VSIM k@ ELE a", "VADD k@ VALUES 2 1 2 a; VADD k@ VALUES 2 2 1 b"),
    "search/small": Case("FT.SEARCH index w@", INDEX, depth=8),
    "search/large": large("FT.SEARCH index book SORTBY price DESC LIMIT 0 100", *INDEX),

    # These come last, because they enlarge the processes.
    "connection/idle": Case("PING", depth=1, idle_clients=10_000, pause_seconds=0.5),
    "string/beside-idle-clients": Case("SET k@ v; GET k@", depth=1, idle_clients=9000),
    "string/evict-beside-idle-clients": Case(f"SET k@ {value(KB)}", numbers=50_000, idle_clients=9000, cache_mib=16),
    "server/info-beside-idle-clients": Case("INFO", depth=1, idle_clients=9000),
    "hash/field-ttls": Case(f"HSET k@ {many(5, 'f% ' + value(20))}; HEXPIRE k@ 3600 FIELDS 2 f0 f1", numbers=800_000, once=True),
    "json/documents": Case(f"JSON.SET k@ $ {DOCUMENT}", numbers=2_000_000, once=True),
    "cluster/small": Case("CLUSTER KEYSLOT k@; CLUSTER COUNTKEYSINSLOT 1", cluster_mode=True),
}

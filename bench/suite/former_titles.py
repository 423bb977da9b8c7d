"""The row titles that released versions of `cores` and `memory` printed, with their cases. --only accepts any part of one."""
from . import footprint, startup

CORES = {
    "GET, 50 clients": "cores/get/clients",
    "SET, 50 clients": "cores/set/clients",
    "GET, backlog of 400 clients": "cores/get/backlog",
    "SET, backlog of 400 clients": "cores/set/backlog",
    "SET in pipelines of 16": "cores/set/pipelines",
    "1 MB replies": "cores/replies",
    "PUBLISH 100 B to 1,000": "cores/publish",
}
MEMORY = {
    "1,000,000 keys, values of 3 bytes": "memory/1m",
    "1,000,000 shorter keys (key:N), values of 3 bytes": "memory/short-keys",
    "5,000,000 keys, values of 3 bytes": "memory/5m-small",
    "5,000,000 keys, values of 32 bytes": "memory/5m",
    "100,000 hashes of 10 fields": "memory/hashes",
    "1,000,000 sets of 3 members": "memory/sets",
    "1,000 sorted sets of 1,000 members": "memory/sorted-sets",
    "100,000 lists of 20 elements": "memory/lists",
    "each of 10 empty servers": footprint.INSTANCES,
    "exec to the first PONG": startup.FIRST_REPLY,
    **{f"{kind} of {size:,}, elements of {length} bytes": footprint.ELEMENTS
       for kind in ("hash", "set", "zset", "list", "stream") for size in (1, 10, 100, 1000, 100_000) for length in (12, 100)},
}

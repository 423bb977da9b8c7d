"""Runs one command per input line on a redis-py cluster client with default settings. Prints "ok REPLY" or "failed REASON" for each."""
import sys

from redis.cluster import RedisCluster  # type: ignore

cluster = RedisCluster.from_url(sys.argv[1], decode_responses=True)
for line in sys.stdin:
    try:
        print("ok", cluster.execute_command(*line.split()), flush=True)
    except Exception as error:
        print("failed", repr(error), flush=True)

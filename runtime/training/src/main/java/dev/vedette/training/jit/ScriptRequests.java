package dev.vedette.training.jit;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The warm-up's script load. The calls between Lua and Java are method handles, which are several times slower until the
 * optimizing compiler has inlined them.
 */
final class ScriptRequests {

    private static final int KEYS = 16;

    /** Uses the idioms of queue and rate-limiter libraries. */
    static final String LOAD = "SCRIPT LOAD \""
            + " local job = cjson.decode(cjson.encode({id = ARGV[1], attempts = 1, tags = {'a', 'b'}}))"
            + " local options = cmsgpack.unpack(cmsgpack.pack({delay = 5, name = 'mail'}))"
            + " redis.call('HSET', KEYS[1], unpack({'id', job.id, 'name', options.name}))"
            + " redis.call('PEXPIRE', KEYS[1], 60000)"
            + " redis.call('ZADD', KEYS[2], job.attempts, KEYS[1] .. ':' .. job.id)"
            + " redis.call('ZPOPMIN', KEYS[2])"
            + " return redis.call('HMGET', KEYS[1], 'id', 'missing')\"";

    private ScriptRequests() {}

    /** Returns a pipeline of calls, given the reply to {@link #LOAD}. */
    static List<String> pipeline(String sha1) {
        return IntStream.range(0, KEYS)
                .mapToObj(key -> "EVALSHA " + sha1 + " 2 job:" + key + " jobs " + key)
                .toList();
    }
}

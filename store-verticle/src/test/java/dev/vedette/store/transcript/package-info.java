/**
 * Command transcripts: text files in {@code src/test/resources/transcripts/<family>/<command>.txt}. They run in memory
 * on a virtual clock, and against a real redis-server, which catches wrong expectations.
 *
 * <pre>
 *   # a comment
 *   &gt; SET k "a\r\n\xff"          a command of the default client, quoted as in redis-cli
 *   OK                           the reply, as redis-cli prints it
 *   a&gt; BLPOP q 0                 a command of client a (a name starts with a letter; 1&gt; is an element of a push)
 *   (waits)                      no reply yet
 *   &gt; RPUSH q x
 *   (integer) 1
 *   a&lt;                           the next reply or message that client a has received
 *   1) "q"
 *   2) "x"
 *   ~&gt; SMEMBERS s                the reply is unordered, so its elements are sorted
 *   ?&gt; TIME                      the reply is neither compared nor listed
 *   +20                          advances the clock by 20 ms
 *   = SET k v EX 10              the commands propagated since the last such lines, one per line
 *                                (in memory only, and without SELECT)
 *   !config maxmemory 1mb        header: a configuration line for the server
 *   !resp3                       header: every client uses RESP3
 *   !memory                      header: Vedette's own behaviour, which is not run against a real server
 *   !servers redis8 valkey9      header: run against one or both of these servers instead of Redis 7.0
 * </pre>
 *
 * <p>{@code -Dvedette.transcripts.record=true} writes the replies into the files instead of comparing them; review the
 * diff afterwards. Record with {@link dev.vedette.store.transcript.TranscriptRedisIT}, so that the replies are Redis's.
 * {@link dev.vedette.store.transcript.TranscriptTest} records Vedette's own behaviour.
 */
@NullMarked
package dev.vedette.store.transcript;

import org.jspecify.annotations.NullMarked;

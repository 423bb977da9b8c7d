/**
 * Plays the transcripts in {@code src/test/resources/transcripts/seed}, which show commands and replies as a tutorial does.
 * Each runs with Vedette, with Redis and with both in one deployment, which also catches wrong expectations. Every node is
 * a process.
 *
 * <pre>
 *   &gt; The master goes away.             a remark
 *   start 6379                          starts a server, with the configuration that it has had before,
 *   start 6380 6381                     or several servers at once,
 *       replicaof 127.0.0.1 6379        or with these lines of configuration; waits until all of them reply
 *   sentinel 26379                      the same for a sentinel
 *       sentinel monitor host6379 127.0.0.1 6379 1
 *   127.0.0.1:6379&gt; set k1 1            a command, words quoted as in redis-cli, on the connection to that node
 *   OK                                  the output of redis-cli; INFO's lines, which end in CRLF, one by one
 *   127.0.0.1:6379&gt; shutdown
 *   not connected&gt;                      the node closed the connection, and its process exited with status 0
 *   kill -STOP 6379                     sends a signal; KILL waits for the exit
 *   ends 6379                           the process exits with status 0
 *   sleep 1000                          sleeps for milliseconds, where there is no condition to wait for
 *   eventually                          the commands that follow, up to an empty line, are repeated until
 *   127.0.0.1:6380&gt; get k1              all replies match in one round
 *   "1"
 *
 *   log 26379                           the next lines of that node's log, without their prefixes; for a
 *   # +sdown master host6379 127.0.0.1 6379     sentinel, only events
 *   ...                                 any lines
 *   # +switch-master host6379 127.0.0.1 6379 127.0.0.1 6380
 *
 * </pre>
 *
 * <p>Nodes are named by the ports that the tutorial gives them. Each such number in a file stands for the free port that
 * its node got.
 *
 * <p>A value that differs between runs gets a name where it first appears, and must be the same wherever the name recurs:
 *
 * <pre>
 *   &lt;a:id&gt;               a replication id, a sentinel's id: forty hexadecimal digits, other ones than those of every other name
 *   &lt;a&gt;                  the same again
 *   &lt;n:number&gt;           a number
 *   &lt;n:number &gt;= m + 1&gt;  one that is at least that
 *   &lt;n + 1&gt;              the value of this sum
 *   &lt;0..2&gt;               a number from 0 to 2
 *   &lt;a:6380|6381&gt;        one of these
 *   &lt;b:6380|6381 but a&gt;  one of these, and not the same
 * </pre>
 */
@NullMarked
package dev.vedette.system.seed;

import org.jspecify.annotations.NullMarked;

/**
 * A general-purpose RESP2 and RESP3 codec for sentinels, the replication handshake, tools and tests. The store has its
 * own optimized parser.
 *
 * <pre>
 *   client to server   *2\r\n $3\r\n GET\r\n $3\r\n key\r\n          {@link dev.vedette.wire.resp.RespEncoder#command}
 *                      GET "key"\r\n                                  {@link dev.vedette.wire.resp.CommandDecoder} accepts both
 *
 *   server to client   +OK\r\n  -ERR text\r\n  :42\r\n                simple, error, integer
 *                      $3\r\n abc\r\n   $-1\r\n   *-1\r\n             bulk, nulls of RESP2
 *                      *2\r\n ...                                     array
 *                      _\r\n  #t\r\n  ,1.5\r\n  (123\r\n              null, boolean, double, big number
 *                      !5\r\n ERR x\r\n   =7\r\n txt:abc\r\n          error as bulk, verbatim text
 *                      %1\r\n key value   ~2\r\n ...   &gt;2\r\n ...  map, set, push
 *                      |1\r\n key value                               attribute: read and dropped
 * </pre>
 *
 * <p>Input: untrusted chunks of bytes, split anywhere. Output: {@link dev.vedette.wire.resp.Reply} and
 * argument arrays, which must not be modified. Each decoder serves one connection and is not thread-safe.
 */
@NullMarked
package dev.vedette.wire.resp;

import org.jspecify.annotations.NullMarked;

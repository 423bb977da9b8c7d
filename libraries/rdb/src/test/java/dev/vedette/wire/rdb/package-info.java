/** Tests of the RDB codec: round trips with split, truncated and corrupt input, fixtures, and a real redis-server. */
@NullMarked
package dev.vedette.wire.rdb;

import org.jspecify.annotations.NullMarked;

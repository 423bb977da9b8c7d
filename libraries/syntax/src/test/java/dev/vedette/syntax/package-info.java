/** Tests of the text that operators and clients type: seeded properties, and a real redis-server's own answers. */
@NullMarked
package dev.vedette.syntax;

import org.jspecify.annotations.NullMarked;

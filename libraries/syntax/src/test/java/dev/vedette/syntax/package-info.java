/** Tests of the syntax of configuration and arguments, by seeded properties and against a real redis-server. */
@NullMarked
package dev.vedette.syntax;

import org.jspecify.annotations.NullMarked;

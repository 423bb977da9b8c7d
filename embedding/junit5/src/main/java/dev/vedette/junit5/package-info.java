/** Runs a Redis-compatible deployment for a JUnit Jupiter test class. See {@link dev.vedette.junit5.VedetteTest}. */
@NullMarked
package dev.vedette.junit5;

import org.jspecify.annotations.NullMarked;

/** Tests of log lines. */
@NullMarked
package dev.vedette.process.log;

import org.jspecify.annotations.NullMarked;

/** Runs the test kit's Vedette servers inside the test JVM, for tests whose subject is not the process. */
@NullMarked
package dev.vedette.system.inprocess;

import org.jspecify.annotations.NullMarked;

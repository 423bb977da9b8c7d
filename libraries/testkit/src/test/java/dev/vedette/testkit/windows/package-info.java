/** A file system that wraps another one and refuses the operations that Windows refuses. Thread-safe. */
@NullMarked
package dev.vedette.testkit.windows;

import org.jspecify.annotations.NullMarked;

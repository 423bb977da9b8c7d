/** File systems that wrap another one, and add the refusals of Windows or the errors of a full or failing disk. Thread-safe. */
@NullMarked
package dev.vedette.testkit.filesystem;

import org.jspecify.annotations.NullMarked;

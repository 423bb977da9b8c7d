/** Checks the contents of packages and images without installing them. {@code make test-packages} installs one. */
@NullMarked
package dev.vedette.system.packaging;

import org.jspecify.annotations.NullMarked;

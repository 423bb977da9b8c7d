/** What packages and images consist of, as far as it can be tested without installing one; {@code make test-packages} does. */
@NullMarked
package dev.vedette.system.packaging;

import org.jspecify.annotations.NullMarked;

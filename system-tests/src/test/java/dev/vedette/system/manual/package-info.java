/** Checks the Markdown files against the repository and against running servers. */
@NullMarked
package dev.vedette.system.manual;

import org.jspecify.annotations.NullMarked;

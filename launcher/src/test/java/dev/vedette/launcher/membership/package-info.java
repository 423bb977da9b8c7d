/** How processes find one another, in small: what files are refused for, and what is said of hosts that are missing. */
@NullMarked
package dev.vedette.launcher.membership;

import org.jspecify.annotations.NullMarked;

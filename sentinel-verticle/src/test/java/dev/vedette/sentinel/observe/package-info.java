/** Tests of host name resolution and of the links to nodes. */
@NullMarked
package dev.vedette.sentinel.observe;

import org.jspecify.annotations.NullMarked;

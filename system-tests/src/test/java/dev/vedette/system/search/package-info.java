/** Search across servers, driven by real clients. */
@NullMarked
package dev.vedette.system.search;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.vedette.sentinel.quorum;

import org.jspecify.annotations.NullMarked;

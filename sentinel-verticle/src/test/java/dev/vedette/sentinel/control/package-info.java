@NullMarked
package dev.vedette.sentinel.control;

import org.jspecify.annotations.NullMarked;

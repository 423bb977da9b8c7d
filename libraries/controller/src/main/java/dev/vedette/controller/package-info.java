/**
 * The interfaces through which the voter and the node agent reach the world: {@code Log}, {@code Clock}, {@code Transport}, and
 * {@code Disk} from the file library. This module performs no I/O and starts no thread. One event loop owns each object.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.controller;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

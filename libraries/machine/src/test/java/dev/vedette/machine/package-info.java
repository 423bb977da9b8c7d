/** Tests of reading the OS's resource limits. */
@NullMarked
package dev.vedette.machine;

import org.jspecify.annotations.NullMarked;

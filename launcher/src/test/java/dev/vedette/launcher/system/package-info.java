/** Tests of the integration with Linux. */
@NullMarked
package dev.vedette.launcher.system;

import org.jspecify.annotations.NullMarked;

/** Tests of the integration with Linux. */
@NullMarked
package dev.vedette.process.system;

import org.jspecify.annotations.NullMarked;

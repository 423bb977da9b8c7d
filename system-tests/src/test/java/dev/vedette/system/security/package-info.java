/** Tests that each security restriction refuses the forbidden case, on nodes that the tests start. */
@NullMarked
package dev.vedette.system.security;

import org.jspecify.annotations.NullMarked;

/** Operator actions and disk trouble that must never lose or change data silently. */
@NullMarked
package dev.vedette.system.safety;

import org.jspecify.annotations.NullMarked;

/** Rehearses the runbook on real processes with TLS and passwords, while one thread writes. */
@NullMarked
package dev.vedette.system.drill;

import org.jspecify.annotations.NullMarked;

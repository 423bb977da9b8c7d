/**
 * A family on several hosts: network namespaces with cables that can be pulled. Tests are skipped where the machine does
 * not let namespaces be made.
 */
@NullMarked
package dev.vedette.system.hosts;

import org.jspecify.annotations.NullMarked;

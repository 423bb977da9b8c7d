/** Tests of whole deployments, and of their configuration files. */
@NullMarked
package dev.vedette.launcher.family;

import org.jspecify.annotations.NullMarked;

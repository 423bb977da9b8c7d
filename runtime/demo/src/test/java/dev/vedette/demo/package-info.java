/** Tests of whole deployments, and of their configuration files. */
@NullMarked
package dev.vedette.demo;

import org.jspecify.annotations.NullMarked;

/** Not API. Connects the deployments of test classes to JUnit and Spring. Runs on JUnit's threads. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.junit5.impl;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

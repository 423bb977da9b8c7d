/**
 * Not API. Points the Redis clients of a Spring context at a deployment, and rejects clients that point elsewhere.
 * Spring Boot and the client libraries are optional and differ between versions, so they are reached by reflection. Runs
 * on the threads that create beans.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.junit5.impl.spring;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

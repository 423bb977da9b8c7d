/**
 * Benchmarks: JMH microbenchmarks of whole commands ({@link dev.vedette.bench.Micro}) and a latency load generator
 * for a running server ({@link dev.vedette.bench.Load}).
 *
 * <p>Input: the other modules' classes, or a server's port. Output: measurements. No module depends on this one, and it
 * is not distributed. Each benchmark runs on one thread, which stands in for the event loop.
 */
@NullMarked
package dev.vedette.bench;

import org.jspecify.annotations.NullMarked;

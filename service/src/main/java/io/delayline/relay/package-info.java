/**
 * The five steps of a record: {@code intake}, {@code park}, {@code promote}, {@code drain} and
 * {@code delivery}. Each is a subpackage, and docs/maintainer/architecture.md follows a record
 * through them.
 *
 * <p>The relay works alone, and depends on no feature. This package holds the interfaces through
 * which features take part. An interface that needs the types of one step is in that step's
 * package.
 */
@NullMarked
package io.delayline.relay;

import org.jspecify.annotations.NullMarked;

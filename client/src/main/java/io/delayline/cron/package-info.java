/**
 * The cron syntax. This package is internal and can change in any release.
 *
 * <p>The client and the relay both compile these sources, so that they accept the same expressions
 * and neither depends on the other. The package may therefore use only Java 17.
 */
@NullMarked
package io.delayline.cron;

import org.jspecify.annotations.NullMarked;

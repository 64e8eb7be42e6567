/** Test tools that the archive does not contain. */
@NullMarked
package io.delayline.testkit;

import org.jspecify.annotations.NullMarked;

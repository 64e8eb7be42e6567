/** Tests a running installation by sending records over each of its paths. */
@NullMarked
package io.delayline.ops.action.smoke;

import org.jspecify.annotations.NullMarked;

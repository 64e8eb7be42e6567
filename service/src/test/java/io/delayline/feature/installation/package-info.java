/** Tests of the checks that an installation's resources belong together. */
@NullMarked
package io.delayline.feature.installation;

import org.jspecify.annotations.NullMarked;

/** Creates the AWS resources of an installation that does not use Terraform. */
@NullMarked
package io.delayline.ops.action.setup;

import org.jspecify.annotations.NullMarked;

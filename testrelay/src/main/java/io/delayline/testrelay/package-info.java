/**
 * A relay for application tests, with a clock that a test can advance. It decodes, cancels and
 * delivers with a replica's classes, but messages wait in memory instead of SQS and DynamoDB.
 */
@NullMarked
package io.delayline.testrelay;

import org.jspecify.annotations.NullMarked;

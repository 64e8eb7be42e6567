/**
 * Checks that a replica's table, queues, consumer group and delay topics belong together. The table
 * knows its Kafka cluster, its group and its former settings, a tag on each queue names its table,
 * and Kafka knows which groups read a delay topic. A bucket can be shared, because objects are
 * named by their content and the relay deletes none.
 */
@NullMarked
package io.delayline.feature.installation;

import org.jspecify.annotations.NullMarked;

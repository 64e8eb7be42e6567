#!/bin/sh
# Sends an order that Delayline delivers in three seconds.
# murmur2_random is Java's hash, so that a key has one partition whichever client sends it.
# If kcat writes to "orders" with its default partitioner, run the relay with DELAYLINE_PARTITIONERS=orders=crc32.
echo '{"order": 42}' |
  kcat -P -b "${BOOTSTRAP_SERVERS:-localhost:9092}" -X partitioner=murmur2_random \
    -t delay -k customer-7 -H delay-topic=orders -H delay-for=3s

"""Sends an order that Delayline delivers in three seconds.

If other producers write to "orders" with this client's default partitioner,
run the relay with DELAYLINE_PARTITIONERS=orders=crc32.
"""

import json
import os
from datetime import datetime, timedelta, timezone

from confluent_kafka import KafkaError, KafkaException, Message, Producer


def raise_on_error(error: KafkaError | None, _message: Message) -> None:
    if error is not None:
        raise KafkaException(error)


servers = os.environ.get("BOOTSTRAP_SERVERS", "localhost:9092")
producer = Producer({
    "bootstrap.servers": servers,
    "enable.idempotence": True,  # A retried send is then written only once.
    # Java's hash, so that a key has one partition whichever client sends it.
    "partitioner": "murmur2_random",
})

# The time needs a zone: datetime.now() alone is rejected as ambiguous.
due = datetime.now(timezone.utc) + timedelta(seconds=3)
producer.produce(
    "delay",
    key="customer-7",
    value=json.dumps({"order": 43}),
    headers={"delay-topic": "orders", "delay-until": due.isoformat()},
    on_delivery=raise_on_error,
)
producer.flush()

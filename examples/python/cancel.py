"""Schedules two orders' timeouts, then moves one and cancels the other."""

import os

from confluent_kafka import KafkaError, KafkaException, Message, Producer

producer = Producer({
    "bootstrap.servers": os.environ.get("BOOTSTRAP_SERVERS", "localhost:9092"),
    "enable.idempotence": True,  # A retried send then keeps its order.
    # Java's hash, so that a key has one partition whichever client sends it.
    "partitioner": "murmur2_random",
})


def raise_on_error(error: KafkaError | None, _message: Message) -> None:
    if error is not None:
        raise KafkaException(error)


def send(order: str, value: str | None, headers: dict[str, str]) -> None:
    """Every record of an order has the same target, id and key."""
    producer.produce(
        "delay",
        key=order,
        value=value,
        headers={"delay-topic": "orders", "delay-id": order, **headers},
        on_delivery=raise_on_error,
    )


send("order-45", '{"order": 45}', {"delay-for": "30m"})
send("order-46", '{"order": 46}', {"delay-for": "30m"})

send("order-45", '{"order": 45}', {"delay-for": "3s", "delay-replaces": "any"})
send("order-46", None, {"delay-cancel": "true"})
producer.flush()

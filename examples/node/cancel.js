// Schedules the timeouts of two orders, then moves one and cancels the other.
import { env } from "node:process";
import kafkajs from "kafkajs";

const brokers = (env.BOOTSTRAP_SERVERS ?? "localhost:9092").split(",");
const producer = new kafkajs.Kafka({ brokers }).producer({
  // Java's hash, so that a key has one partition whichever client sends it.
  createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
});

// Every record of an order has the same target, id and key.
function send(order, value, headers) {
  const all = { "delay-topic": "orders", "delay-id": order, ...headers };
  return producer.send({ topic: "delay", messages: [{ key: order, value, headers: all }] });
}

await producer.connect();
try {
  await send("order-47", '{"order": 47}', { "delay-for": "30m" });
  await send("order-48", '{"order": 48}', { "delay-for": "30m" });

  await send("order-47", '{"order": 47}', { "delay-for": "3s", "delay-replaces": "any" });
  await send("order-48", null, { "delay-cancel": "true" });
} finally {
  await producer.disconnect();
}

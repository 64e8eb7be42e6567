// Sends an order that Delayline delivers in three seconds.
import { env } from "node:process";
import kafkajs from "kafkajs";

const brokers = (env.BOOTSTRAP_SERVERS ?? "localhost:9092").split(",");
const producer = new kafkajs.Kafka({ brokers }).producer({
  // Java's hash, so that a key has one partition whichever client sends it.
  createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
});

await producer.connect();
try {
  await producer.send({
    topic: "delay",
    messages: [
      {
        key: "customer-7",
        value: JSON.stringify({ order: 44 }),
        headers: { "delay-topic": "orders", "delay-for": "3s" },
      },
    ],
  });
} finally {
  await producer.disconnect();
}

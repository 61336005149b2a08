// Writes a shipment for each order at least once. It handles a limited number of orders per batch, to keep heartbeats regular.
//
// With the mistake auto-resolves-batch, `eachBatchAutoResolve` keeps its default. kafkajs then takes the whole batch as processed when
// the handler returns, so the orders beyond the limit are skipped. Batches are that large only after an outage.
import { connectProducer, createClient, hasMistake, retry } from "./client.mjs";

const ORDERS_PER_BATCH_MAX = 50;

/**
 * @typedef {object} BatchPayload
 * @property {{ messages: { offset: string, value: Buffer | null }[] }} batch
 * @property {(offset: string) => void} resolveOffset
 */

const autoResolvesBatch = hasMistake("node-labels", "auto-resolves-batch");
const kafka = createClient("labels");
const producer = await connectProducer(kafka);

/** @param {BatchPayload} payload */
async function ship({ batch, resolveOffset }) {
  const orders = batch.messages.slice(0, ORDERS_PER_BATCH_MAX);
  const messages = orders.map((order) => ({ value: JSON.stringify({ order: String(order.value), label: `L${order.offset}` }) }));
  await retry(() => producer.send({ topic: "shipments", acks: -1, timeout: 5_000, messages }));
  // kafkajs commits the resolved offsets after the handler returns, and fetches the remaining orders again.
  for (const order of orders) resolveOffset(order.offset);
}

/** Runs a new consumer, and throws the error that stops it. */
async function consume() {
  const consumer = kafka.consumer({
    groupId: "labels",
    sessionTimeout: 8_000,
    heartbeatInterval: 2_000,
    maxWaitTimeInMs: 500,
    // kafkajs restarts a consumer only after some errors, so the caller does it after all of them.
    retry: { retries: 5, restartOnFailure: async () => false },
  });
  const crash = new Promise((resolve) => consumer.on(consumer.events.CRASH, resolve));
  try {
    await consumer.connect();
    await consumer.subscribe({ topics: ["orders"], fromBeginning: true });
    await consumer.run({ eachBatchAutoResolve: autoResolvesBatch, eachBatch: ship });
    throw (await crash).payload.error;
  } finally {
    await consumer.disconnect();
  }
}

await retry(consume);

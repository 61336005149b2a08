// Writes orders from a queue to the topic orders, and prints those that it confirms to a customer.
//
// With the mistake requeues-failed, an order whose send has failed goes to the back of the queue, so later orders overtake it.
// If the failed send has reached the log, that order is also written twice, and the broker drops the next one as a duplicate.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { connectProducer, createClient, hasMistake } from "./client.mjs";

const requeuesFailed = hasMistake("node-storefront", "requeues-failed");
const producer = await connectProducer(createClient("storefront"));

/** @type {string[]} */
const queue = [];
const instance = randomUUID();
let number = 0;
setInterval(() => queue.push(`order-${instance}-${++number}`), 30);

for (;;) {
  const order = queue.shift();
  if (order === undefined) {
    await sleep(10);
    continue;
  }
  try {
    await producer.send({ topic: "orders", acks: -1, timeout: 5_000, messages: [{ value: order }] });
    console.log(order);
  } catch (error) {
    console.error(`${order} will be sent again after ${error}`);
    if (requeuesFailed) {
      queue.push(order);
    } else {
      queue.unshift(order);
    }
    await sleep(250);
  }
}

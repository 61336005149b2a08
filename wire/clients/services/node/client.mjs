// The command line and the kafkajs client that both services share.
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";

// kafkajs is installed only in the build folder, so tsc could not resolve an import of it.
const load = createRequire(import.meta.url);
const { Kafka, Partitioners, logLevel } = load("kafkajs");

/**
 * Returns true if the only argument is `mistake`, and false if it is `none`. Exits otherwise.
 * @param {string} service
 * @param {string} mistake
 */
export function hasMistake(service, mistake) {
  const args = process.argv.slice(2);
  if (args.length !== 1 || !["none", mistake].includes(args[0])) {
    console.error(`usage: ${service} none|${mistake}`);
    process.exit(2);
  }
  return args[0] === mistake;
}

/** @param {string} clientId */
export function createClient(clientId) {
  // The default logger writes some levels to stdout, which is reserved for confirmed orders.
  const logCreator = () => (/** @type {{ log: { message: string } }} */ entry) => console.error(entry.log.message);
  const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS?.split(",");
  return new Kafka({ clientId, brokers, logCreator, logLevel: logLevel.WARN, requestTimeout: 10_000 });
}

/**
 * Calls `action` until it succeeds.
 * @param {() => Promise<unknown>} action
 */
export async function retry(action) {
  for (;;) {
    try {
      return await action();
    } catch (error) {
      console.error(`retrying after ${error}`);
      await sleep(250);
    }
  }
}

/**
 * Returns a connected idempotent producer. It retries only once, because the services handle failed sends themselves.
 *
 * kafkajs gives the sequence numbers of a failed send to the next one. So the caller must repeat a failed send unchanged before it
 * sends anything else, and the broker then drops the duplicate.
 * @param {ReturnType<typeof createClient>} kafka
 */
export async function connectProducer(kafka) {
  const producer = kafka.producer({
    idempotent: true,
    maxInFlightRequests: 1,
    createPartitioner: Partitioners.DefaultPartitioner,
    retry: { retries: 1, initialRetryTime: 100 },
  });
  await retry(() => producer.connect());
  return producer;
}

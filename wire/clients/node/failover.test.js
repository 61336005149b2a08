// kafkajs writes and reads while a leader dies. SIM names the program, if sim is not on the path.
const assert = require('node:assert')
const { spawn } = require('node:child_process')
const { createInterface } = require('node:readline')
const { test } = require('node:test')
const { Kafka, logLevel } = require('kafkajs')

/** Returns the brokers of a new cluster, and a function that runs a command on it. The cluster ends with the test. */
async function start(t) {
  // With a short session timeout, the controller fences a dead broker after 2 s.
  const timeouts = ['--set', 'broker.session.timeout.ms=2000', '--set', 'broker.heartbeat.interval.ms=500']
  const server = spawn(process.env.SIM ?? 'sim', ['serve', '--kafka', '0', ...timeouts])
  t.after(() => server.kill())
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]()
  const url = (await lines.next()).value
  const brokers = (await lines.next()).value.split('=')[1].split(',')
  const run = async (body) => {
    const response = await fetch(`${url}ctl`, { method: 'POST', body })
    const output = await response.text()
    assert(response.ok, output)
    return output
  }
  return { brokers, run }
}

test('kafkajs loses nothing', async (t) => {
  const { brokers, run } = await start(t)
  await run('kafka-topics --create --topic orders --replica-assignment 1:2:3 --config min.insync.replicas=2')
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING, retry: { retries: 10 } })
  const producer = kafka.producer()
  await producer.connect()
  await producer.send({ topic: 'orders', messages: [{ value: 'before' }] })
  await run('docker kill kafka1\n.wait until orders-0 has another leader')
  await producer.send({ topic: 'orders', messages: [{ value: 'after' }] })
  await producer.disconnect()

  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 })
  await consumer.subscribe({ topic: 'orders', fromBeginning: true })
  const values = []
  await new Promise((done) => consumer.run({ eachMessage: ({ message }) => values.push(`${message.value}`) === 2 && done() }))
  await consumer.disconnect()
  assert.deepEqual(values, ['before', 'after'])
  assert.equal(await run('.lost'), '')
})

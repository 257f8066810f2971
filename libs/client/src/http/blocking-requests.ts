// Sends the SDK's last reports while the process exits. The main event loop has stopped by then, so a worker thread
// sends them. The main thread blocks on two flags in shared memory, `started` and `done`, which the worker changes from
// 0 to 1.
import { Worker } from 'node:worker_threads';
import type { PlainRequest } from './outgoing-request';

/** A thread can take seconds to start under a tight CPU limit, so its start has a separate timeout. */
const startTimeoutMs = 10_000;
const responseTimeoutMs = 1_500;

/** This is a string that loads only built-in modules, because a bundler leaves out files and rewrites functions. */
const workerSource = `
  const { once } = require('node:events');
  const { groups, started, done } = require('node:worker_threads').workerData;

  function raiseFlag(flag) {
    Atomics.store(flag, 0, 1);
    Atomics.notify(flag, 0);
  }

  const begin = (options) => require(options.protocol === 'https:' ? 'node:https' : 'node:http').request(options);

  async function openTunnel({ options, tls }) {
    // This is slow. Before the first await, it counts toward the long start timeout instead of the response timeout.
    const secureContext = require('node:tls').createSecureContext(tls);
    const [{ statusCode }, socket] = await once(begin({ ...options, agent: false }).end(), 'connect');
    if (statusCode !== 200) throw new Error('the proxy refused the connection');
    // Node 24 fails the request if the TLS handshake starts too early, so TLS is made to wait for a connect event.
    socket.connecting = true;
    setImmediate(() => Object.assign(socket, { connecting: false }).emit('connect'));
    return { createConnection: () => require('node:tls').connect({ ...tls, secureContext, socket }) };
  }

  async function send({ options, tunnel, body }) {
    const connection = tunnel ? await openTunnel(tunnel) : { agent: false };
    const [{ statusCode }] = await once(begin({ ...options, ...connection }).end(body), 'response');
    if (statusCode !== 204) throw new Error('no node accepted the report');
  }

  const deliveries = groups.map((alternatives) => Promise.any(alternatives.map(send)));
  Promise.allSettled(deliveries).then(() => raiseFlag(done));
  raiseFlag(started);`;

/**
 * Sends all requests in parallel. A group holds alternatives, such as one report addressed to several nodes. Blocks
 * until each group has one success or only failures, or until the timeout.
 */
export function sendBlocking(groups: readonly (readonly PlainRequest[])[]): void {
  const started = new Int32Array(new SharedArrayBuffer(4));
  const done = new Int32Array(new SharedArrayBuffer(4));
  const workerData = { groups, started, done };
  // The service's preloaded modules must not run again, so the worker inherits no Node options.
  new Worker(workerSource, { eval: true, workerData, execArgv: [], env: { ...process.env, NODE_OPTIONS: '' } });
  Atomics.wait(started, 0, 0, startTimeoutMs);
  Atomics.wait(done, 0, 0, responseTimeoutMs);
}

import { Worker } from 'node:worker_threads';
import type { PlainRequest } from './outgoing-request';

/** A thread can take seconds to start under a tight CPU limit, so its start has a separate timeout. */
const startTimeoutMs = 10_000;
const responseTimeoutMs = 1_500;

/** This is a string that loads only built-in modules, because a bundler leaves out files and rewrites functions. */
const workerSource = `
  const { once } = require('node:events');
  const { groups, started, done } = require('node:worker_threads').workerData;

  const notify = (flag) => Atomics.notify(flag.fill(1), 0);
  const begin = (options) => require(options.protocol === 'https:' ? 'node:https' : 'node:http').request(options);

  async function openTunnel({ options, tls }) {
    // This is slow, so it must precede the first await, after which the response timeout runs.
    const secureContext = require('node:tls').createSecureContext(tls);
    const [{ statusCode }, socket] = await once(begin({ ...options, agent: false }).end(), 'connect');
    if (statusCode !== 200) throw new Error('the proxy refused the connection');
    // See delayHandshake in outgoing-request.ts.
    socket.connecting = true;
    setImmediate(() => Object.assign(socket, { connecting: false }).emit('connect'));
    return { createConnection: () => require('node:tls').connect({ ...tls, secureContext, socket }) };
  }

  async function send({ options, tunnel, body }) {
    const connection = tunnel ? await openTunnel(tunnel) : { agent: false };
    const [{ statusCode }] = await once(begin({ ...options, ...connection }).end(body), 'response');
    if (statusCode >= 300) throw new Error('the request was rejected');
  }

  Promise.allSettled(groups.map((requests) => Promise.any(requests.map(send)))).then(() => notify(done));
  notify(started);`;

/**
 * Sends requests from a worker thread, because the event loop of an exiting process has stopped. Blocks until one
 * request of each group has succeeded or all have failed, or until the timeout.
 */
export function sendBlocking(groups: readonly (readonly PlainRequest[])[]): void {
  const started = new Int32Array(new SharedArrayBuffer(4));
  const done = new Int32Array(new SharedArrayBuffer(4));
  const workerData = { groups, started, done };
  // The service's preloaded modules must not run again.
  new Worker(workerSource, { eval: true, workerData, execArgv: [], env: { ...process.env, NODE_OPTIONS: '' } });
  Atomics.wait(started, 0, 0, startTimeoutMs);
  Atomics.wait(done, 0, 0, responseTimeoutMs);
}

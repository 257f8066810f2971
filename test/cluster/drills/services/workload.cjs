// A service whose config decides how well its work ends. Only its liveness route, `/`, always succeeds.
'use strict';
const { once } = require('node:events');
const { appendFileSync, existsSync } = require('node:fs');
const { createServer } = require('node:http');
const { connect } = require('node:net');
const { resolve } = require('node:path');
const { setTimeout: wait } = require('node:timers/promises');

const { LIBRARY, URLS, API_KEY, APP, INSTANCE, PORT, SPEC } = process.env;
const { workload } = JSON.parse(SPEC);
const longPollMs = 40_000;
let config;
let settings;
let appliedAt;
let pool = [];

const connectDatabase = () => connect(settings.databasePort, '127.0.0.1').on('error', () => undefined);

function apply(next) {
  appendFileSync('revisions', `${next.revision}\n`);
  settings = next;
  appliedAt = performance.now();
  if (next.fault === 'exit') process.exit(0);
  for (const socket of pool) socket.destroy();
  pool = [];
}

/** Replaces the connections that the database has refused. */
function fillPool() {
  pool = pool.filter((socket) => !socket.destroyed);
  while (pool.length < (settings.poolSize ?? 0)) pool.push(connectDatabase().resume());
}

async function query() {
  const socket = connectDatabase();
  socket.write(settings.password ? `AUTH ${settings.password}\r\n` : 'PING\r\n');
  const [reply] = await once(socket, 'data');
  socket.destroy();
  if (!String(reply).startsWith('+')) throw new Error(String(reply));
}

const fetchWithFallback = (url) =>
  fetch(url)
    .then((response) => response.text())
    .catch(() => '[]');

async function respond({ url, socket }, response) {
  if (url === '/') return response.end(settings.revision);
  if (url === '/events') return setTimeout(() => response.writeHead(204).end(), longPollMs);
  if (url !== '/ready' && url !== '/orders') return response.writeHead(404).end();
  // This throws if the config has been deleted.
  const { failsOnFile } = config.get(APP);
  if (failsOnFile && existsSync(failsOnFile)) return response.writeHead(500).end();
  if (settings.fault === 'reset') return socket.resetAndDestroy();
  if (performance.now() - appliedAt < settings.blipMs) return response.writeHead(503).end();
  if (settings.databasePort) await query();
  if (settings.dependencyUrl) await fetchWithFallback(settings.dependencyUrl);
  await wait(settings.delayMs ?? 20);
  if (settings.status === 302) response.setHeader('Location', '/login');
  return response.writeHead(settings.status ?? 200).end();
}

function serveGrpc() {
  const grpc = require('@grpc/grpc-js');
  const server = new grpc.Server();
  const create = ({ request }, done) =>
    done(settings.fault === 'fail' ? { code: grpc.status.INTERNAL } : null, request);
  server.register('/shop.Orders/Create', create, Buffer.from, String, 'unary');
  server.bindAsync(`unix:${resolve('grpc.sock')}`, grpc.ServerCredentials.createInsecure(), (error) => {
    if (error) throw error;
  });
}

async function main() {
  config = await require(LIBRARY).connect({
    urls: URLS.split(','),
    apiKey: API_KEY,
    app: APP,
    instance: INSTANCE,
    keys: [APP],
    cacheFile: 'cache/configs.json',
    waitMs: 60_000,
  });
  apply(config.get(APP));
  config.on(APP, ({ after }) => after && apply(after));
  setInterval(fillPool, 1_000);
  if (workload === 'jobs') setInterval(() => config.record('emails', settings.fault !== 'fail'), 1_000);
  if (workload === 'grpc') serveGrpc();
  const server = createServer((request, response) => {
    respond(request, response).catch(() => response.writeHead(500).end());
  }).listen(Number(PORT), '127.0.0.1');
  // Like Next.js, it exits with 143, and never closes the client.
  process.once('SIGTERM', () => server.close(() => process.exit(143)).closeAllConnections());
}

void main();

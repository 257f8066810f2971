// The Node service of the random day. ../setups.ts describes what every service does.
// SOURCE is where its values come from: `live-sdk`, `startup-sdk`, or the `variables` that an agent has set.
'use strict';
const { existsSync } = require('node:fs');
const { createServer } = require('node:http');
const { setTimeout: wait } = require('node:timers/promises');

const { SOURCE, LIBRARY, PORT, START_MS, COLD_MS } = process.env;
const effects = ['harmless', 'fails-requests', 'breaks-start'];
const keys = ['checkout', 'limits'];
const responsesByStatus = { 200: 0, 500: 0 };
const server = createServer(respond);
/** The effect of each edit in use. */
let edits;
let readyAt;

const printEvent = (...words) => process.stdout.write(`day ${words.join(' ')}\n`);
const listEdits = () => Object.keys(edits).join();
const hasEffect = (effect) => Object.values(edits).includes(effect);

function findFailure() {
  if (hasEffect('fails-requests')) return 'value';
  if (existsSync('../incident')) return 'incident';
  if (existsSync('sick')) return 'sick';
  return performance.now() - readyAt < Number(COLD_MS) ? 'cold-start' : undefined;
}

function respond(request, response) {
  if (request.url === '/health') return response.end();
  if (request.url === '/metrics') {
    const lines = Object.entries(responsesByStatus).map(([code, n]) => `http_requests_total{code="${code}"} ${n}\n`);
    return response.end(lines.join(''));
  }
  const failure = findFailure();
  const status = failure ? 500 : 200;
  responsesByStatus[status] += 1;
  return response.writeHead(status, { 'x-edits': listEdits(), 'x-failure': failure ?? '' }).end();
}

async function loadEdits() {
  if (SOURCE === 'variables') {
    edits = Object.fromEntries(Object.entries(process.env).filter(([, value]) => effects.includes(value)));
    return;
  }
  const config = await require(LIBRARY).connect({ cacheFile: 'cache/configs.json', waitMs: 60_000 });
  const readEdits = () => Object.assign({}, ...keys.map((key) => config.get(key)));
  edits = readEdits();
  if (SOURCE !== 'live-sdk') return;
  for (const key of keys)
    config.on(key, () => {
      const previous = listEdits();
      edits = readEdits();
      if (listEdits() !== previous) printEvent('applied', listEdits());
    });
}

async function main() {
  process.once('SIGTERM', () => server.close(() => process.exit(0)));
  await loadEdits();
  const isBroken = hasEffect('breaks-start');
  printEvent('started', process.pid, listEdits());
  await wait(Math.max(0, Number(START_MS) - performance.now()));
  if (isBroken) {
    printEvent('crashing');
    process.exit(1);
  }
  server.listen(Number(PORT), '127.0.0.1', () => {
    readyAt = performance.now();
    printEvent('ready');
  });
}

void main();

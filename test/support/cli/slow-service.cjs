// A web service that reads its settings once, and sleeps for START_MS before it listens. It appends each step to the
// file `events`, which all instances share, so that the lines are in their true order.
//   GREETING=broken   exits while it starts
//   GREETING=failing  fails every request except the health probe
//   SDK               the path of a Node SDK that counts the requests, with SDK_OPTIONS for `connect`
//   HOLD_FILE         delays the start for as long as this file exists
//   COLD_FILE         fails every request except the health probe for as long as this file exists
const { appendFileSync, existsSync } = require('node:fs');
const { createServer } = require('node:http');
const { setTimeout: wait } = require('node:timers/promises');

const { NAME, PORT, START_MS, GREETING, HOLD_FILE = '', COLD_FILE = '', SDK, SDK_OPTIONS } = process.env;
const record = (step) => appendFileSync('events', `${JSON.stringify({ name: NAME, step, greeting: GREETING })}\n`);
const server = createServer(({ url }, response) => {
  const isFailing = GREETING === 'failing' || existsSync(COLD_FILE);
  response.statusCode = isFailing && url !== '/health' ? 500 : 200;
  response.end(GREETING);
});

process.on('SIGTERM', () => {
  record('stopping');
  server.close(() => process.exit(0));
});

async function start() {
  record('starting');
  if (SDK) await require(SDK).connect(JSON.parse(SDK_OPTIONS));
  await wait(Number(START_MS) / 2);
  if (GREETING === 'broken') process.exit(1);
  await wait(Number(START_MS) / 2);
  while (existsSync(HOLD_FILE)) await wait(20);
  server.listen(Number(PORT), '127.0.0.1', () => record('serving'));
}

void start();

// A web service that reads its settings once, and sleeps for START_MS before it listens. It appends each step to the
// file `events`, which all instances share, so that the lines are in their true order.
//   GREETING=broken   exits while it starts
//   HOLD_FILE         delays the start for as long as this file exists
const { appendFileSync, existsSync } = require('node:fs');
const { createServer } = require('node:http');
const { setTimeout: wait } = require('node:timers/promises');

const { NAME, PORT, START_MS, GREETING, HOLD_FILE = '' } = process.env;
const record = (step) => appendFileSync('events', `${JSON.stringify({ name: NAME, step, greeting: GREETING })}\n`);
const server = createServer((_request, response) => response.end(GREETING));

process.on('SIGTERM', () => {
  record('stopping');
  server.close(() => process.exit(0));
});

async function start() {
  record('starting');
  await wait(Number(START_MS) / 2);
  if (GREETING === 'broken') process.exit(1);
  await wait(Number(START_MS) / 2);
  while (existsSync(HOLD_FILE)) await wait(20);
  server.listen(Number(PORT), '127.0.0.1', () => record('serving'));
}

void start();

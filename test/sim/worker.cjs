/** A simulation worker thread. Runs the requested program, and reloads the sources for each mutant. */
const { parentPort } = require('node:worker_threads');
const { load } = require('./register.cjs');

let loaded;
parentPort.on('message', async ({ program, mutant, options }) => {
  const name = `${program} ${mutant?.name}`;
  if (loaded?.name !== name) loaded = { name, ...load(program, mutant) };
  parentPort.postMessage(await loaded.simulate(options));
});

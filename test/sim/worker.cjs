/** A simulation worker thread. Runs the requested program, and reloads the sources for each mutant. */
const { parentPort } = require('node:worker_threads');
const { load } = require('./register.cjs');

let loaded;
// oxlint-disable-next-line typescript/no-misused-promises -- A rejection reaches the parent as the worker's error event.
parentPort.on('message', async ({ program, mutant, options }) => {
  const name = `${program} ${mutant?.name}`;
  if (loaded?.name !== name) loaded = { name, ...load(program, mutant) };
  parentPort.postMessage(await loaded.simulate(options));
});

const { default: Sequencer } = require('@jest/test-sequencer');

/**
 * The slowest suites start first, so that short ones fill the cores at the end. Jest orders the rest by their previous
 * duration, which a fresh clone does not have.
 */
const slowestSuites = [
  'slow/console-changes.group',
  'slow/console.group',
  'slow/processes.group',
  'slow/databases.group',
  'slow/faults.group',
  'slow/released-data',
  'slow/guides',
  'model/model.slow',
  'slow/secret-leaks',
  'slow/installed',
  'slow/cli',
  'slow/access.group',
  'e2e/api.group',
  'unit/clients.group',
  'released/stored-data',
  'unit/components.group',
  'e2e/cli.group',
  'integration/storage.group',
  'e2e/own-nodes.group',
  '.group',
];

function rankOf({ path }) {
  const rank = slowestSuites.findIndex((name) => path.includes(name));
  return rank === -1 ? slowestSuites.length : rank;
}

module.exports = class extends Sequencer {
  sort(tests) {
    // oxlint-disable-next-line typescript/no-misused-promises -- Jest's default sequencer sorts synchronously.
    return [...super.sort(tests)].sort((a, b) => rankOf(a) - rankOf(b));
  }
};

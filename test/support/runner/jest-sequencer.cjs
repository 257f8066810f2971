const { default: Sequencer } = require('@jest/test-sequencer');

/**
 * The slowest suites start first, so that short ones fill the cores at the end. Jest orders the rest by their previous
 * duration, which a fresh clone does not have.
 */
const slowestSuites = [
  'slow/processes.group',
  'slow/databases.group',
  'slow/console',
  'slow/faults.group',
  'slow/storage/released-data',
  'slow/cli/files.group',
  'slow/access/guards.group',
  'slow/node/guides',
  'slow/node/installed',
  'slow/health.group',
  'slow/streams.group',
  'slow/rollouts.group',
  'slow/content/secret-leaks',
  'model/model.slow',
  'e2e/api.group',
  'integration/storage.group',
  'unit/clients.group',
  'component/components.group',
  'unit/server.group',
  'e2e/cli.group',
  'e2e/own-nodes.group',
  'unit/raft.group',
  'unit/configs.group',
  'released/stored-data',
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

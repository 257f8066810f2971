const { basename } = require('node:path');
const { default: Sequencer } = require('@jest/test-sequencer');

/**
 * The slowest suites start first, so that short ones fill the cores at the end. Jest orders the rest by their previous
 * duration, which a fresh clone does not have.
 */
const SLOWEST_SUITES = [
  'limits',
  'cli',
  'console-changes',
  'image',
  'console',
  'console-screens',
  'cli-files',
  'git-url',
  'shared-database',
  'api',
  'secret-leaks',
  'next-release',
  'console-outages',
  'installed',
  'startup-checks',
  'raw-sockets',
  'guides',
  'clients',
  'operation',
  'database-mutations',
  'raft-node',
  'older-postgres',
  'durability',
  'redaction',
  'console-sso',
  'postgres-data-directory',
  'durability-outage',
  'standalone',
  'read-workers',
  'other-clusters',
  'stored-data',
  'reading',
  'consensus',
  'others',
  'access',
  'database',
  'features',
  'io',
  'console-editing',
  'read-workers-lifecycle',
  'migration-commands',
  'backup-commands',
  'configs',
];
/** Projects that start whole nodes come first. */
const PROJECTS = ['slow', 'e2e', 'integration', 'unit'];

const rankIn = (list, name) => (list.includes(name) ? list.indexOf(name) : list.length);

module.exports = class extends Sequencer {
  sort(tests) {
    const projectRank = ({ context }) => rankIn(PROJECTS, context.config.displayName.name);
    const durationRank = ({ path }) => rankIn(SLOWEST_SUITES, basename(path).split('.')[0]);
    // oxlint-disable-next-line typescript/no-misused-promises -- Jest's default sequencer sorts synchronously.
    return [...super.sort(tests)].sort((a, b) => durationRank(a) - durationRank(b) || projectRank(a) - projectRank(b));
  }
};

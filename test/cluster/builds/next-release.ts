import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Simulates a future release by patching a few modules of the current build before it starts. It adds a column to
 * `configs`, `projects` and `users`, and a cluster version with a new `config.update` that writes this column and has a
 * longer audit summary.
 */
const entrySource = (built: string): string => `
const from = (path) => require.resolve(${JSON.stringify(built)} + '/' + path);
const replace = (path, change) => {
  const loaded = require(from(path));
  require.cache[from(path)].exports = { ...loaded, ...change(loaded) };
};
require(${JSON.stringify(require.resolve('reflect-metadata'))});
const { Column } = require(${JSON.stringify(require.resolve('typeorm'))});
const { newestClusterVersion } = require(from('common/release.js'));
const next = newestClusterVersion + 1;
replace('common/release.js', () => ({ release: '9.0.0', newestClusterVersion: next }));

const { ConfigEntity } = require(from('content/configs/tables/config.entity.js'));
const { ProjectEntity } = require(from('access/projects/project.entity.js'));
const { UserEntity } = require(from('access/users/user.entity.js'));
for (const entity of [ConfigEntity, ProjectEntity, UserEntity]) Column({ type: 'text', nullable: true })(entity.prototype, 'team');
class AddTeams9000000000000 {
  up = (runner) => this.each(runner, 'ADD team text');
  down = (runner) => this.each(runner, 'DROP team');
  async each(runner, change) {
    for (const table of ['configs', 'projects', 'users']) await runner.query('ALTER TABLE ' + table + ' ' + change);
  }
}
replace('storage/database/migrations.js', ({ migrations }) => ({ migrations: [...migrations, AddTeams9000000000000] }));

const { configs } = require(from('content/configs/tables/configs.table.js'));
const { updateConfig: first } = require(from('content/configs/commands/update-config.command.js'));
const second = {
  ...first,
  // Skip one version, because the command's variant with a note has taken it.
  version: first.version + 2,
  since: next,
  before: { command: first, payload: (payload) => payload },
  apply: (state, payload, context) => {
    const result = first.apply(state, payload, context);
    state.of(configs).put({ ...state.of(configs).get(payload.projectId, payload.key), team: 'of ' + payload.key });
    return result;
  },
  audit: (payload, result) => ({ ...first.audit(payload, result), summary: 'update config ' + payload.key + ' for its team' }),
};
replace('content/configs/commands/update-config.command.js', () => ({ updateConfig: second }));
replace('content/configs/configs.feature.js', ({ configsFeature }) => ({
  configsFeature: { ...configsFeature, commands: [...configsFeature.commands, first] },
}));
require(from('main.js'));
`;

/**
 * Writes the entry point of the simulated release into the directory, and returns its path. It loads the current build.
 */
export function writeNextRelease(directory: string): string {
  const entry = join(directory, 'next-release.js');
  writeFileSync(entry, entrySource(join(process.cwd(), 'dist', 'apps', 'server', 'src')));
  return entry;
}

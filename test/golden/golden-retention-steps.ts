import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { rollbackConfig } from '../../apps/server/src/content/configs/commands/rollback-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { eraseVersions } from '../../apps/server/src/changes/retention/commands/erase-versions.command';
import { pruneVersions } from '../../apps/server/src/changes/retention/commands/prune-versions.command';
import { setRetention } from '../../apps/server/src/changes/retention/commands/set-retention.command';
import { type GoldenStep, step } from './golden-step';

const projectId = 'archive';
const config = { projectId, key: 'job' };
const validated = { schemaId: 'fleet-list', closure: [{ schemaId: 'fleet-list', version: 1 }] };
const checked = { ...config, itemIndexes: [], checkedIndex: Number.MAX_SAFE_INTEGER };
const erase = (name: string, versions: readonly number[], actor = 'root'): GoldenStep =>
  step(name, eraseVersions, { ...checked, versions, dependencies: [] }, actor);

export const retentionSteps: readonly GoldenStep[] = [
  step(
    'archive-project',
    createProject,
    { projectId, name: projectId, description: null, apiKeyHash: 'key of archive', apiKeyHint: 'Hint' },
    'root',
  ),
  step('archive-job', createConfig, { ...config, ...validated, content: '1' }, 'root'),
  ...[2, 3, 4, 5, 6].map((version) =>
    step(
      `archive-job-${version}`,
      updateConfig,
      {
        ...config,
        ...validated,
        content: String(version),
        namesSchema: false,
        expectedVersion: version - 1,
        ifMatch: null,
      },
      'root',
    ),
  ),
  step('prune-without-policy', pruneVersions, { ...checked, range: [1, 2] }),
  step('retention-set', setRetention, { projectId, policy: { versions: 3, days: 0 } }, 'root'),
  step('prune-too-many', pruneVersions, { ...checked, range: [1, 4] }),
  step('prune-for-older-policy', pruneVersions, { ...checked, range: [1, 2], checkedIndex: 1 }),
  step('prune', pruneVersions, { ...checked, range: [1, 2] }),
  erase('erase-forbidden', [3], 'fay'),
  erase('erase-current', [3, 6]),
  erase('erase-unknown', [7]),
  erase('erase', [5, 2, 3]),
  step(
    'rollback-to-erased',
    rollbackConfig,
    { ...config, ...validated, content: '5', targetVersion: 5, expectedVersion: 6, ifMatch: null },
    'root',
  ),
  step('retention-off', setRetention, { projectId, policy: null }, 'root'),
  step('retention-forbidden', setRetention, { projectId, policy: null }, 'fay'),
];

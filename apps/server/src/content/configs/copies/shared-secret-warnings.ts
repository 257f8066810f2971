import { createWarning, type Warning } from '@config-guardian/values';
import type { ConfigName } from '../../../common/config-name';
import { listNames } from '../../../common/problems/list-names';
import type { StateView } from '../../../storage/consensus/state/state';
import { secretNamesIn } from '../../secret-values/secret-references';
import { secretNamesOf, secretOf } from '../../secret-values/secret.rules';
import type { CheckedWrite } from '../../write-gate/warning-source';
import { configs, configShares } from '../tables/configs.table';
import { describeProject } from './copy.rules';

/** Includes the consumers that can still link the config, and the deleted ones that can be restored. */
export const consumerIdsOf = (state: StateView, { projectId, key }: ConfigName): readonly string[] =>
  Array.from(state.withDeleted(configShares).list('byConfig', [projectId, key]), ({ consumerId }) => consumerId);

/** Returns a risk for each secret that the write adds to a shared config. */
export function findSharedSecrets(state: StateView, write: CheckedWrite): readonly Warning[] {
  const { projectId, key, after } = write;
  const usedNames = new Set(secretNamesOf(state.of(configs).get(projectId, key) ?? {}));
  const addedNames = secretNamesIn(after ?? '', true).filter(
    (name) => !usedNames.has(name) && secretOf(state, projectId, name),
  );
  const consumers = listNames(consumerIdsOf(state, write).map((id) => describeProject(state, id)));
  return addedNames.map((secret) =>
    createWarning(
      'secret-shared',
      { projectId, key, secret },
      `${key} is shared, so the API keys of ${consumers} can read the secret ${secret} after this change.`,
    ),
  );
}

import { expiriesUsingSecret } from '../../write-gate/temporary-values.rules';
import { listNames, maxListedNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { findReferencingCandidates, findReferencingConfigs } from '../../configs/secret-usage';
import { defineCommand } from '../../../storage/consensus/command';
import { stampChange } from '../../../storage/consensus/stamp';
import { projectRole } from '../../../access/roles/roles.permissions';
import { secretOf } from '../../secret-values/secret.rules';
import { secrets } from '../../secret-values/secrets.table';
import { requireVersion, type SecretName } from './put-secret.command';

export interface DeleteSecret extends SecretName {
  readonly expectedVersion: number | null;
}

/** Erases the value but keeps the row, so that a name and version never refer to two different values. */
export const deleteSecret = defineCommand<DeleteSecret, { readonly version: number }>({
  type: 'secret.delete',
  version: 1,
  since: 3,
  requires: projectRole('editor'),
  allowsApiTokens: true,
  apply(state, { projectId, name, expectedVersion }, context) {
    const current = secretOf(state, projectId, name) ?? reject('secret-not-found');
    requireVersion(current, expectedVersion);
    const keys = findReferencingConfigs(state, projectId, name).map(({ key }) => key);
    if (keys.length > 0)
      reject('secret-in-use', `Configs refer to it: ${listNames(keys.slice(0, maxListedNames), keys.length)}.`);
    const [candidate] = findReferencingCandidates(state, projectId, name);
    if (candidate) reject('secret-in-use', `${candidate.key} references it in the rollout ${candidate.requestId}.`);
    const [expiry] = expiriesUsingSecret(state, projectId, name);
    if (expiry) rejectUseByExpiry(expiry.key, expiry.requestId);
    const version = current.version + 1;
    state.of(secrets).put({ ...current, version, sealed: null, ...stampChange(context) });
    return { version };
  },
  audit: ({ projectId, name }, result) => ({
    subject: { type: 'secret', id: name, projectId },
    summary: `delete secret ${name}`,
    versionBefore: result && result.version - 1,
    versionAfter: result?.version,
  }),
});

export function rejectUseByExpiry(key: string, requestId: string): never {
  return reject(
    'secret-in-use',
    `${key} references it again when the temporary change ${requestId} expires. Make that change permanent first.`,
  );
}

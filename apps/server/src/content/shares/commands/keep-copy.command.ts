import { anyJsonSchemaId } from '@config-guardian/values';
import { projectRole } from '../../../access/roles/roles.permissions';
import { listNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { configSubject } from '../../configs/config.rules';
import { describeProject, findCopy } from '../../configs/copies/copy.rules';
import { detachCopy } from '../../configs/copies/write-copies.rules';
import type { ConfigEntity } from '../../configs/tables/config.entity';
import { ensureAnyJsonSchema } from '../../schemas/any-json-schema.rules';
import { requireSchema } from '../../schemas/schema.rules';
import { hasTemplates, secretNamesOf, secretOf, serializeSecretVersions } from '../../secret-values/secret.rules';
import { writeSecret } from '../../secrets/commands/put-secret.command';
import { withIntent } from '../../write-gate/change-intent.rules';
import { recordInOtherProject, type ShareResult } from '../share.rules';
import { enforceUnlinkProtection, type UnlinkConfig } from './unlink-config.command';

/** One of the owner's secrets as the consumer gets it. The proposer decides, because `apply` cannot decrypt. */
export type CopiedSecret = NewSecret | ExistingSecret;

interface NewSecret {
  readonly name: string;
  readonly version: number;
  /** The owner's value, encrypted for this version of the consumer's secret. */
  readonly sealed: string;
}

interface ExistingSecret {
  readonly name: string;
  readonly version: number;
  /** Whether this version of the consumer's secret has the owner's value. */
  readonly isSameValue: boolean;
}

export interface KeepCopy extends UnlinkConfig {
  readonly secrets: readonly CopiedSecret[];
  /** The log index at which the secrets were read. */
  readonly checkedIndex: number;
}

/** Writing a secret visits every config of the project. */
const maxNewSecrets = 100;

/** Turns a copy into the consumer's own config. Services get the same bytes, and the share remains. */
export const keepCopy = defineCommand<KeepCopy, ShareResult>({
  type: 'link.keep',
  version: 1,
  since: 9,
  requires: projectRole('admin'),
  admit(_state, { key, secrets }) {
    if (secrets.filter((secret) => 'sealed' in secret).length > maxNewSecrets)
      reject('too-many-secrets', `Keeping ${key} would create over ${maxNewSecrets} secrets. Set some of them first.`);
  },
  apply(state, payload, context) {
    const { key } = payload;
    const copy = findCopy(state, payload);
    if (!copy?.sourceProjectId) return reject('share-not-found', `${key} is not linked in this project.`);
    const ownerId = copy.sourceProjectId;
    enforceUnlinkProtection(state, payload, 'detach', context);
    const secrets = takeOverSecrets(state, copy, payload, context);
    // With the owner's schema, the config would keep the owner from changing or deleting that schema.
    ensureAnyJsonSchema(state, context);
    const { id: schemaId, version: schemaVersion } = requireSchema(state, anyJsonSchemaId);
    const note = `Unlinked from ${describeProject(state, ownerId)}, and kept.`;
    detachCopy(state, copy, { schemaId, schemaVersion, secrets }, { note }, context);
    return recordInOtherProject(state, ownerId, context);
  },
  audit: (payload, result) => {
    const owner = result ? ` from ${result.otherProject}` : '';
    const names = payload.secrets.map(({ name }) => name);
    const secrets = names.length > 0 ? ` with the secrets ${listNames(names)}` : '';
    return {
      subject: configSubject(payload),
      summary: withIntent(`unlink config ${payload.key}${owner} and keep it${secrets}`, payload),
    };
  },
});

/** Gives the consumer each secret of the copy under the same name. Returns the `secrets` column of the kept config. */
function takeOverSecrets(
  state: WritableState,
  copy: ConfigEntity,
  { projectId, key, secrets, checkedIndex }: KeepCopy,
  context: ApplyContext,
): string | null {
  // A rotation also changes the copy. `schema-changed` makes the proposer read the secrets again.
  if (copy.modIndex > checkedIndex) reject('schema-changed');
  const names = secretNamesOf(copy);
  const prepared = new Map(secrets.map((secret) => [secret.name, secret]));
  const conflicts: string[] = [];
  for (const name of names) {
    const secret = prepared.get(name) ?? reject('schema-changed');
    const current = secretOf(state, projectId, name);
    if ('sealed' in secret) {
      if (current) reject('schema-changed');
      writeSecret(state, { ...secret, projectId, expectedVersion: null, checkedIndex }, context);
    } else if (current?.version !== secret.version) reject('schema-changed');
    else if (!secret.isSameValue) conflicts.push(name);
  }
  if (conflicts.length > 0)
    reject(
      'link-conflict',
      `${key} uses secrets that this project already has with other values: ${listNames(conflicts)}. ` +
        "Delete them here, or give them the owner's values, and try again.",
    );
  const versionOf = (name: string): number | undefined => prepared.get(name)?.version;
  return copy.secrets ? serializeSecretVersions(names, versionOf, hasTemplates(copy)) : null;
}

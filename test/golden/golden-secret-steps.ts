import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/content/configs/commands/delete-config.command';
import { deleteSecret } from '../../apps/server/src/content/secrets/commands/delete-secret.command';
import { purgeKeptSecret } from '../../apps/server/src/content/secrets/commands/purge-kept-secret.command';
import { undoSecret } from '../../apps/server/src/content/secrets/commands/undo-secret.command';
import { putSecret, putSecretKeepingPrevious } from '../../apps/server/src/content/secrets/commands/put-secret.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import {
  reencryptSecrets,
  reencryptSecretsAndKept,
} from '../../apps/server/src/content/secret-values/commands/reencrypt-secrets.command';
import { type GoldenStep, step } from './golden-step';

const key = { apiKeyHash: 'key of vault', apiKeyHint: 'Hint' };
const schema = {
  schemaId: 'any-login',
  name: 'any login',
  description: null,
  content: 'true',
  draft: '2020-12',
  schemaUri: null,
  references: [],
  closure: [],
};
const secret = { projectId: 'vault', name: 'db' };
/** Beyond the end of the log, so the validation is never stale. */
const checkedIndex = 1_000_000;
const put = (version: number, overrides: object = {}) => ({
  ...secret,
  version,
  sealed: `a~value ${version}`,
  expectedVersion: null,
  checkedIndex,
  ...overrides,
});
const config = (version: number) => ({
  projectId: 'vault',
  key: 'login',
  schemaId: 'any-login',
  closure: [{ schemaId: 'any-login', version: 1 }],
  content: '{"password":{"$secret":"db"}}',
  secrets: JSON.stringify({ db: version }),
});
const precondition = (expectedVersion: number) => ({ expectedVersion, ifMatch: null });

export const secretSteps: readonly GoldenStep[] = [
  step('vault', createProject, { projectId: 'vault', name: 'vault', description: null, ...key }, 'root'),
  step('any-login', createSchema, schema, 'root'),
  step('secret', putSecret, put(1), 'root'),
  step('secret-expected', putSecret, put(2, { expectedVersion: 7 }), 'root'),
  step('secret-used', createConfig, config(1), 'root'),
  step('secret-used-outdated', updateConfig, { ...config(9), ...precondition(1), namesSchema: false }, 'root'),
  step('secret-in-use', deleteSecret, { ...secret, expectedVersion: null }, 'root'),
  step('secret-anew', putSecret, put(2, { expectedVersion: 1 }), 'root'),
  step('secret-checked-too-early', putSecret, put(3, { checkedIndex: 1 }), 'root'),
  step('secret-resealed', reencryptSecrets, { items: [{ ...secret, version: 2, sealed: 'b~value 2' }] }),
  step('secret-resealed-late', reencryptSecrets, { items: [{ ...secret, version: 1, sealed: 'b~value 1' }] }),
  step('secret-config-known', updateConfig, { ...config(2), ...precondition(1), namesSchema: false }, 'root'),
  step('secret-config-gone', deleteConfig, { projectId: 'vault', key: 'login', ...precondition(3) }, 'root'),
  step('secret-gone', deleteSecret, { ...secret, expectedVersion: 2 }, 'root'),
  step('secret-gone-twice', deleteSecret, { ...secret, expectedVersion: null }, 'root'),
  step('secret-back', putSecret, put(4), 'root'),
];

const templateConfig = (version: number) => ({
  ...config(version),
  key: 'url',
  content: '{"$template":"pg://shop:{{secret db | url}}@db"}',
  secrets: JSON.stringify({ $templates: 1, db: version }),
});

export const templateSteps: readonly GoldenStep[] = [
  step('template-outdated', createConfig, templateConfig(3), 'root'),
  step('template', createConfig, templateConfig(4), 'root'),
  step('template-rotated', putSecret, put(5), 'root'),
  step('template-in-use', deleteSecret, { ...secret, expectedVersion: null }, 'root'),
];

const kept = { projectId: 'vault', name: 'kept' };

export const keptSecretSteps: readonly GoldenStep[] = [
  step('kept-secret-created', putSecretKeepingPrevious, put(1, kept), 'root'),
  step('kept-secret-outdated', putSecretKeepingPrevious, put(1, kept), 'root'),
  step('kept-secret', putSecretKeepingPrevious, put(2, kept), 'root'),
  step('kept-secret-resealed', reencryptSecretsAndKept, { items: [{ ...kept, version: 1, sealed: 'b~value 1' }] }),
  step('kept-secret-purged-early', purgeKeptSecret, kept),
  step('kept-secret-restored', undoSecret, put(3, kept), 'root'),
  step('kept-secret-restored-twice', undoSecret, put(4, kept), 'root'),
  step('kept-secret-again', putSecretKeepingPrevious, put(4, kept), 'root'),
  step('kept-secret-obsolete', putSecret, put(5, kept), 'root'),
  step('kept-secret-purged', purgeKeptSecret, kept),
];

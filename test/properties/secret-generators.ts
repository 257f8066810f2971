import { deleteSecret } from '../../apps/server/src/content/secrets/commands/delete-secret.command';
import { purgeKeptSecret } from '../../apps/server/src/content/secrets/commands/purge-kept-secret.command';
import { undoSecret } from '../../apps/server/src/content/secrets/commands/undo-secret.command';
import {
  type SecretName,
  putSecret,
  putSecretKeepingPrevious,
} from '../../apps/server/src/content/secrets/commands/put-secret.command';
import {
  reencryptSecrets,
  reencryptSecretsAndKept,
} from '../../apps/server/src/content/secret-values/commands/reencrypt-secrets.command';
import { serializeSecretVersions } from '../../apps/server/src/content/secret-values/secret.rules';
import { keptSecrets, secrets as secretRows } from '../../apps/server/src/content/secret-values/secrets.table';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import type { GeneratorContext } from './generator-context';

/** Only a few names, so that configs often reference an existing secret. */
export const secretNames = ['db', 'mail'] as const;

const pickSecret = (context: GeneratorContext): SecretName => ({
  projectId: context.projectId(),
  name: context.pick.of(secretNames),
});
const versionOf = (context: GeneratorContext, { projectId, name }: SecretName): number =>
  context.state.of(secretRows).get(projectId, name)?.version ?? 0;
const expectedVersion = (context: GeneratorContext): number | null =>
  context.pick.chance(0.8) ? null : context.pick.below(3);

/** The payload fields of a config that references a secret or has a template, usually at its current version. */
export function secretReferenceFields(context: GeneratorContext, projectId: string) {
  const name = context.pick.of(secretNames);
  const version = versionOf(context, { projectId, name }) || 1;
  if (version % 2 === 0)
    return {
      content: `{"$template":"password={{secret ${name}}}"}`,
      secrets: serializeSecretVersions([name], () => version, true),
    };
  return { content: `{"password":{"$secret":"${name}"}}`, secrets: JSON.stringify({ [name]: version }) };
}

export function pickKept(context: GeneratorContext): SecretName {
  const rows = [...context.state.withDeleted(keptSecrets).all()];
  const { projectId, name } = rows.length > 0 ? context.pick.of(rows) : pickSecret(context);
  return { projectId, name };
}

export function pickExisting(context: GeneratorContext): SecretName {
  const { projectId, name } = context.pick.of([...context.state.of(secretRows).all(), pickSecret(context)]);
  return { projectId, name };
}

export const rotation = (context: GeneratorContext, secret = pickSecret(context)) => ({
  ...secret,
  version: versionOf(context, secret) + (context.pick.chance(0.9) ? 1 : 0),
  checkedIndex: context.pick.chance(0.9) ? 1_000_000 : context.pick.below(20),
  sealed: context.newId('sealed'),
  expectedVersion: expectedVersion(context),
});

export const secretGenerators: readonly ProposalGenerator[] = [
  generatorFor(putSecret, rotation),
  generatorFor(putSecretKeepingPrevious, (context) => rotation(context, pickExisting(context))),
  generatorFor(undoSecret, (context) => rotation(context, pickKept(context))),
  generatorFor(purgeKeptSecret, pickKept),
  generatorFor(reencryptSecretsAndKept, (context) => {
    const secret = pickKept(context);
    const version = versionOf(context, secret) - context.pick.below(2);
    return { items: [{ ...secret, version, sealed: context.newId('sealed') }] };
  }),
  generatorFor(deleteSecret, (context) => ({ ...pickSecret(context), expectedVersion: expectedVersion(context) })),
  generatorFor(reencryptSecrets, (context) => {
    const secret = pickSecret(context);
    return { items: [{ ...secret, version: versionOf(context, secret), sealed: context.newId('sealed') }] };
  }),
];

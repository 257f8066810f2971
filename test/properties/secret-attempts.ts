import { deleteSecret } from '../../apps/server/src/secrets/commands/delete-secret.command';
import { putSecret } from '../../apps/server/src/secrets/commands/put-secret.command';
import { reencryptSecrets } from '../../apps/server/src/secrets/core/commands/reencrypt-secrets.command';
import { secrets as secretRows } from '../../apps/server/src/secrets/core/secrets.table';
import type { ProposalGenerator } from './attempt';
import { generatorFor } from './attempt';
import type { GeneratorContext } from './generator-context';

/** Only a few names, so that configs often reference an existing secret. */
export const secretNames = ['db', 'mail'] as const;

const pickSecret = (a: GeneratorContext) => ({ projectId: a.projectId(), name: a.pick.of(secretNames) });
const versionOf = (a: GeneratorContext, { projectId, name }: ReturnType<typeof pickSecret>): number =>
  a.state.of(secretRows).get(projectId, name)?.version ?? 0;
const expectedVersion = (a: GeneratorContext): number | null => (a.pick.chance(0.8) ? null : a.pick.below(3));

/** The payload fields of a config that references a secret, usually at its current version. */
export function secretReferenceFields(a: GeneratorContext, projectId: string) {
  const name = a.pick.of(secretNames);
  const version = versionOf(a, { projectId, name }) || 1;
  return { content: `{"password":{"$secret":"${name}"}}`, secrets: JSON.stringify({ [name]: version }) };
}

export const secrets: readonly ProposalGenerator[] = [
  generatorFor(putSecret, (a) => {
    const secret = pickSecret(a);
    const version = versionOf(a, secret) + (a.pick.chance(0.9) ? 1 : 0);
    const checkedIndex = a.pick.chance(0.9) ? 1_000_000 : a.pick.below(20);
    return { ...secret, version, sealed: a.newId('sealed'), expectedVersion: expectedVersion(a), checkedIndex };
  }),
  generatorFor(deleteSecret, (a) => ({ ...pickSecret(a), expectedVersion: expectedVersion(a) })),
  generatorFor(reencryptSecrets, (a) => {
    const secret = pickSecret(a);
    return { items: [{ ...secret, version: versionOf(a, secret), sealed: a.newId('sealed') }] };
  }),
];

import { deleteSecret } from '../../apps/server/src/configs/commands/delete-secret.command';
import { putSecret } from '../../apps/server/src/configs/commands/put-secret.command';
import { resealSecrets } from '../../apps/server/src/secrets/commands/reseal-secrets.command';
import { secrets as secretRows } from '../../apps/server/src/secrets/secrets.table';
import type { Maker } from './attempt';
import { makes } from './attempt';
import type { Surroundings } from './surroundings';

/** Only a few names, so that configs often reference an existing secret. */
export const secretNames = ['db', 'mail'] as const;

const place = (a: Surroundings) => ({ projectId: a.projectId(), name: a.pick.of(secretNames) });
const versionOf = (a: Surroundings, { projectId, name }: ReturnType<typeof place>): number =>
  a.state.of(secretRows).get(projectId, name)?.version ?? 0;
const expectedVersion = (a: Surroundings): number | null => (a.pick.chance(0.8) ? null : a.pick.below(3));

/** The payload fields of a config that references a secret, usually at its current version. */
export function referring(a: Surroundings, projectId: string) {
  const name = a.pick.of(secretNames);
  const version = versionOf(a, { projectId, name }) || 1;
  return { content: `{"password":{"$secret":"${name}"}}`, secrets: JSON.stringify({ [name]: version }) };
}

export const secrets: readonly Maker[] = [
  makes(putSecret, (a) => {
    const at = place(a);
    const version = versionOf(a, at) + (a.pick.chance(0.9) ? 1 : 0);
    const checkedIndex = a.pick.chance(0.9) ? 1_000_000 : a.pick.below(20);
    return { ...at, version, sealed: a.mint('sealed'), expectedVersion: expectedVersion(a), checkedIndex };
  }),
  makes(deleteSecret, (a) => ({ ...place(a), expectedVersion: expectedVersion(a) })),
  makes(resealSecrets, (a) => {
    const at = place(a);
    return { items: [{ ...at, version: versionOf(a, at), sealed: a.mint('sealed') }] };
  }),
];

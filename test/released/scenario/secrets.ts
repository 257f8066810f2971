import type { ScenarioApiKey, SeededBasics } from './basics';
import type { CreatedChangeset, CreatedProject, Seeder } from './seeder';

/** The `SECRETS_KEYS` value that the scenario's secrets are encrypted with. */
export const scenarioSecretsKeys = 'story:the-key-of-the-recorded-secrets-is-public';

export interface SeededSecrets {
  readonly projects: readonly string[];
  readonly apiKeys: readonly ScenarioApiKey[];
}

/** Seeds secrets that were rotated, kept, undone, deleted, never used, or set separately for an environment. */
export async function seedSecrets(seeder: Seeder, { olga, anything }: SeededBasics): Promise<SeededSecrets> {
  const cellar = await seeder.project('wine cellar');
  await seeder.grant(cellar.id, olga, 'viewer');
  const production = await seeder.change<CreatedProject>('POST', `/v1/projects/${cellar.id}/environments`, {
    name: 'production',
  });
  const setSecret = ({ id }: CreatedProject, name: string, value: string, fields: object = {}): Promise<void> =>
    seeder.change('PUT', `/v1/projects/${id}/secrets/${name}`, { value, ...fields });

  await setSecret(cellar, 'db-password', 'the first password');
  await setSecret(cellar, 'certificate', '-----BEGIN EXAMPLE-----\r\nbm90IGEga2V5\n-----END EXAMPLE-----\n');
  await setSecret(cellar, 'unused', ' пароль 🍷 "quoted" \\ ');
  await setSecret(cellar, 'deleted', 'no longer needed');
  await seeder.change('DELETE', `/v1/projects/${cellar.id}/secrets/deleted`);
  await seeder.create(cellar.id, 'database', anything, { user: 'cellar', password: { $secret: 'db-password' } });
  await seeder.create(cellar.id, 'tls', anything, { chain: [{ $secret: 'certificate' }] });

  await setSecret(production, 'db-password', 'the production password 🔑');
  const { changesets } = await seeder.change<{ changesets: readonly CreatedChangeset[] }>(
    'POST',
    `/v1/projects/${production.id}/promotions`,
    { keys: ['database'] },
  );
  for (const { items } of changesets) seeder.recordVersions(items);

  await setSecret(cellar, 'db-password', 'the rotated password', { keepPrevious: true });
  await setSecret(production, 'db-password', 'a mistaken password', { keepPrevious: true });
  await seeder.admin.call('POST', `/v1/projects/${production.id}/secrets/db-password/undo`, {});
  return {
    projects: [cellar.id, production.id],
    apiKeys: [cellar, production].map(({ apiKey }) => ({ apiKey, configs: ['database', 'tls'] })),
  };
}

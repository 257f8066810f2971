import type { StoryApiKey, ToldFirst } from './first-routes';
import type { MadeChangeset, MadeProject, Storyteller } from './storyteller';

/** The `SECRETS_KEYS` value that the scenario's secrets are encrypted with. */
export const storySecretsKeys = 'story:the-key-of-the-recorded-secrets-is-public';

export interface ToldSecrets {
  readonly projects: readonly string[];
  readonly apiKeys: readonly StoryApiKey[];
}

/** Seeds secrets that were rotated, deleted, never used, or set separately for an environment. */
export async function tellSecrets(teller: Storyteller, { olga, anything }: ToldFirst): Promise<ToldSecrets> {
  const cellar = await teller.project('wine cellar');
  await teller.grant(cellar.id, olga, 'viewer');
  const production = await teller.change<MadeProject>('POST', `/v1/projects/${cellar.id}/environments`, {
    name: 'production',
  });
  const setSecret = ({ id }: MadeProject, name: string, value: string): Promise<void> =>
    teller.change('PUT', `/v1/projects/${id}/secrets/${name}`, { value });

  await setSecret(cellar, 'db-password', 'the first password');
  await setSecret(cellar, 'certificate', '-----BEGIN EXAMPLE-----\r\nbm90IGEga2V5\n-----END EXAMPLE-----\n');
  await setSecret(cellar, 'unused', ' пароль 🍷 "quoted" \\ ');
  await setSecret(cellar, 'deleted', 'no longer needed');
  await teller.change('DELETE', `/v1/projects/${cellar.id}/secrets/deleted`);
  await teller.create(cellar.id, 'database', anything, { user: 'cellar', password: { $secret: 'db-password' } });
  await teller.create(cellar.id, 'tls', anything, { chain: [{ $secret: 'certificate' }] });

  await setSecret(production, 'db-password', 'the production password 🔑');
  const { changesets } = await teller.change<{ changesets: readonly MadeChangeset[] }>(
    'POST',
    `/v1/projects/${production.id}/promotions`,
    { keys: ['database'] },
  );
  for (const { items } of changesets) teller.note(items);

  await setSecret(cellar, 'db-password', 'the rotated password');
  await teller.noteCurrentVersions(cellar.id);
  return {
    projects: [cellar.id, production.id],
    apiKeys: [cellar, production].map(({ apiKey }) => ({ apiKey, configs: ['database', 'tls'] })),
  };
}

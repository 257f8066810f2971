import type { SeededBasics } from './basics';
import type { CreatedChangeset, CreatedProject, Seeder } from './seeder';

export interface SeededEnvironments {
  /** The base project of the environments. */
  readonly project: string;
  readonly schema: string;
  readonly environments: readonly string[];
  readonly changesets: readonly string[];
  readonly apiKeys: readonly string[];
}

interface Promotion {
  readonly changesets: readonly CreatedChangeset[];
  readonly kept: readonly unknown[];
  readonly ended: readonly unknown[];
}

const timeouts = {
  type: 'object',
  properties: { timeoutMs: { type: 'integer', maximum: 60_000 }, database: { type: 'string' } },
};

/**
 * Seeds a project with staging and production environments, each with overrides. Olga can edit the project, but not
 * production.
 */
export async function seedEnvironments(seeder: Seeder, { olga, anything }: SeededBasics): Promise<SeededEnvironments> {
  const schemaId = (await seeder.schema('timeouts', timeouts)).id;
  const tea = (await seeder.project('tea house')).id;
  await seeder.grant(tea, olga, 'editor');
  const environment = (name: string, description?: string): Promise<CreatedProject> =>
    seeder.change('POST', `/v1/projects/${tea}/environments`, { name, description });
  const changesets: string[] = [];
  const promote = async (to: string, body: object = {}): Promise<Promotion> => {
    const promotion = await seeder.change<Promotion>('POST', `/v1/projects/${to}/promotions`, body);
    for (const { id, items } of promotion.changesets) {
      changesets.push(id);
      seeder.recordVersions(items);
    }
    return promotion;
  };

  await seeder.create(tea, 'checkout', schemaId, { database: 'db.test', timeoutMs: 5 });
  await seeder.create(tea, 'banner', anything, 'Welcome');
  await seeder.create(tea, 'menu', anything, { tea: ['green', 'black'], prices: { green: 3, black: 2.5 } });
  await seeder.create(tea, 'season', anything, 'winter');
  const staging = await environment('staging', 'Where it is tried.');
  const production = await environment('production');
  const preview = await environment('preview');
  await seeder.change('PATCH', `/v1/projects/${production.id}/roles/${olga}`, { role: 'viewer' });
  await promote(staging.id);
  await promote(production.id, { note: 'The first release.' });
  await promote(preview.id, { keys: ['banner'] });

  // Overrides of a field, a whole value and a schema, and a config that the base project does not have.
  await seeder.update(production.id, 'checkout', { content: { database: 'db.live', timeoutMs: 5 } });
  await seeder.update(production.id, 'banner', { content: 'Welcome to the tea house' });
  await seeder.update(production.id, 'menu', {
    content: { tea: ['green'], prices: { green: 4, black: 2.5 } },
    schemaId,
  });
  await seeder.update(staging.id, 'season', { content: 'always summer' });
  await seeder.create(staging.id, 'debug', anything, true);
  await seeder.delete(production.id, 'season');

  await seeder.update(tea, 'checkout', { content: { database: 'db2.test', timeoutMs: 10 } });
  await seeder.update(tea, 'menu', { content: { tea: ['green', 'black'], prices: { green: 4, black: 3 } } });
  const promoted = await promote(production.id);
  if (promoted.kept.length === 0 || promoted.ended.length === 0)
    throw new Error(`the promotion did not both keep and end an override: ${JSON.stringify(promoted)}`);
  await promote(staging.id);
  await seeder.update(tea, 'checkout', { content: { database: 'db2.test', timeoutMs: 60 } });
  await promote(production.id, { from: 'staging', note: 'What staging has tried.' });

  // Deleted in the base project. Production has deleted it too, while staging has an override and keeps it.
  await seeder.delete(tea, 'season');
  await seeder.delete(tea, 'banner');
  await promote(staging.id);
  const undone = await seeder.revert(changesets.at(-1) ?? '', { note: 'Too early.' });
  await seeder.change('DELETE', `/v1/projects/${preview.id}`);
  // Two differences remain for the next promotion: production still has the old timeout, and staging has the banner
  // again.
  return {
    project: tea,
    schema: schemaId,
    environments: [staging, production, preview].map(({ id }) => id),
    changesets: [...changesets, undone],
    apiKeys: [staging, production, preview].map(({ apiKey }) => apiKey),
  };
}

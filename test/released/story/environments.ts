import type { ToldFirst } from './first-routes';
import type { MadeChangeset, MadeProject, Storyteller } from './storyteller';

export interface ToldEnvironments {
  /** The base project of the environments. */
  readonly project: string;
  readonly schema: string;
  readonly environments: readonly string[];
  readonly changesets: readonly string[];
  readonly apiKeys: readonly string[];
}

interface Promotion {
  readonly changesets: readonly MadeChangeset[];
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
export async function tellEnvironments(teller: Storyteller, { olga, anything }: ToldFirst): Promise<ToldEnvironments> {
  const schemaId = (await teller.schema('timeouts', timeouts)).id;
  const tea = (await teller.project('tea house')).id;
  await teller.grant(tea, olga, 'editor');
  const environment = (name: string, description?: string): Promise<MadeProject> =>
    teller.change('POST', `/v1/projects/${tea}/environments`, { name, description });
  const changesets: string[] = [];
  const promote = async (to: string, body: object = {}): Promise<Promotion> => {
    const promotion = await teller.change<Promotion>('POST', `/v1/projects/${to}/promotions`, body);
    for (const { id, items } of promotion.changesets) {
      changesets.push(id);
      teller.note(items);
    }
    return promotion;
  };

  await teller.create(tea, 'checkout', schemaId, { database: 'db.test', timeoutMs: 5 });
  await teller.create(tea, 'banner', anything, 'Welcome');
  await teller.create(tea, 'menu', anything, { tea: ['green', 'black'], prices: { green: 3, black: 2.5 } });
  await teller.create(tea, 'season', anything, 'winter');
  const staging = await environment('staging', 'Where it is tried.');
  const production = await environment('production');
  const preview = await environment('preview');
  await teller.change('PATCH', `/v1/projects/${production.id}/roles/${olga}`, { role: 'viewer' });
  await promote(staging.id);
  await promote(production.id, { note: 'The first release.' });
  await promote(preview.id, { keys: ['banner'] });

  // Overrides of a field, a whole value and a schema, and a config that the base project does not have.
  await teller.update(production.id, 'checkout', { content: { database: 'db.live', timeoutMs: 5 } });
  await teller.update(production.id, 'banner', { content: 'Welcome to the tea house' });
  await teller.update(production.id, 'menu', {
    content: { tea: ['green'], prices: { green: 4, black: 2.5 } },
    schemaId,
  });
  await teller.update(staging.id, 'season', { content: 'always summer' });
  await teller.create(staging.id, 'debug', anything, true);
  await teller.delete(production.id, 'season');

  await teller.update(tea, 'checkout', { content: { database: 'db2.test', timeoutMs: 10 } });
  await teller.update(tea, 'menu', { content: { tea: ['green', 'black'], prices: { green: 4, black: 3 } } });
  const brought = await promote(production.id);
  if (brought.kept.length === 0 || brought.ended.length === 0)
    throw new Error(`the promotion did not both keep and end an override: ${JSON.stringify(brought)}`);
  await promote(staging.id);
  await teller.update(tea, 'checkout', { content: { database: 'db2.test', timeoutMs: 60 } });
  await promote(production.id, { from: 'staging', note: 'What staging has tried.' });

  // Deleted in the base project. Production has deleted it too, while staging has an override and keeps it.
  await teller.delete(tea, 'season');
  await teller.delete(tea, 'banner');
  await promote(staging.id);
  const undone = await teller.revert(changesets.at(-1) ?? '', { note: 'Too early.' });
  await teller.change('DELETE', `/v1/projects/${preview.id}`);
  // Left for the next promotion: production has the older timeout, and staging has the banner again.
  return {
    ...{ project: tea, schema: schemaId },
    environments: [staging, production, preview].map(({ id }) => id),
    changesets: [...changesets, undone],
    apiKeys: [staging, production, preview].map(({ apiKey }) => apiKey),
  };
}

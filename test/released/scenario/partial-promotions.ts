import { deepStrictEqual } from 'node:assert';
import type { SeededBasics } from './basics';
import { open, type PendingChange } from './change-requests';
import type { CreatedChangeset, CreatedProject, Seeder } from './seeder';

const text = (port: number, root: string): string => `listen ${port};\n\n# ☕\n\nroot ${root};\n`;

/** Seeds promotions of single fields and of merged texts. One promotion of a field is scheduled. */
export async function seedPartialPromotions(seeder: Seeder, { olga, anything }: SeededBasics, dueAt: string) {
  const { admin } = seeder;
  const { id: base } = await seeder.project('library');
  await seeder.grant(base, olga, 'editor');
  const createEnvironment = (name: string): Promise<CreatedProject> =>
    seeder.change('POST', `/v1/projects/${base}/environments`, { name });
  const { id: staging } = await createEnvironment('staging');
  const { id: live } = await createEnvironment('live');

  const changesets: string[] = [];
  const promote = async (to: string, body: object): Promise<void> => {
    const path = `/v1/projects/${to}/promotions`;
    const promotion = await seeder.change<{ changesets: readonly CreatedChangeset[] }>('POST', path, body);
    changesets.push(...promotion.changesets.map(({ id }) => id));
  };
  const requireLive = async (key: string, content: unknown): Promise<void> => {
    const config = await admin.call('GET', `/v1/projects/${live}/configs/${key}`);
    deepStrictEqual(config['content'], content);
  };

  const texts = ['merged.conf', 'conflict.conf', 'behind.conf'];
  await seeder.create(base, 'loans', anything, { days: 14, fee: 1, host: 'db' });
  for (const key of texts) await seeder.create(base, key, anything, text(80, '/srv'));
  await promote(staging, { keys: ['loans'] });
  await promote(live, {});

  for (const key of texts) {
    await seeder.update(live, key, { content: text(80, '/live') });
    await seeder.update(base, key, { content: text(443, key === 'conflict.conf' ? '/base' : '/srv') });
  }
  await promote(live, { keys: ['merged.conf'], mergeText: true });
  await requireLive('merged.conf', text(443, '/live'));
  await promote(live, { keys: ['conflict.conf'], keepConflicts: true });
  await requireLive('conflict.conf', text(443, '/live'));

  const field = (pointer: string): object => ({
    from: 'staging',
    keys: ['loans'],
    include: [{ key: 'loans', pointer }],
  });
  await seeder.update(staging, 'loans', { content: { days: 28, fee: 2, host: 'db.staging' } });
  await promote(live, field('/days'));
  await requireLive('loans', { days: 28, fee: 1, host: 'db' });
  const promotion = { projectId: live, ...field('/fee') };
  const { id: requestId } = await open(admin, 'Raise the fee', { promotion, publishAt: dueAt });
  const content = { days: 28, fee: 2, host: 'db' };
  const pending: PendingChange = { requestId, projectId: live, key: 'loans', dueAt, state: 'published', content };
  return { projects: [base, staging, live], changesets, pending };
}

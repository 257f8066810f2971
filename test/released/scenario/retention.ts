import { eventually } from '../../support/common/eventually';
import { open, untilState } from './change-requests';
import type { Created, Seeder } from './seeder';
import { patch } from './value-changes';

/** The recording must not contain this value anywhere. */
export const erasedValue = 'a-leaked-password-that-was-erased';

/**
 * Seeds pruned and erased versions, an erased comment, and two deleted users, one of them erased. Runs two days before
 * the rest of the scenario, so that the other user is purged and the Raft log keeps the later entries.
 */
export async function seedRetention(seeder: Seeder, nowMs: number) {
  const { admin } = seeder;
  const { id: projectId } = await seeder.project('archive');
  const project = `/v1/projects/${projectId}`;
  const { id: schemaId } = await seeder.schema('archived', { type: 'object' });

  await seeder.create(projectId, 'counter', schemaId, { count: 1 });
  const until = new Date(nowMs + 3_600_000).toISOString();
  const temporary = await open(admin, 'Count', { items: [patch(projectId, 'counter', '/count', 2)], until });
  await untilState(admin, temporary.id, 'published');
  for (const count of [3, 4, 5, 6]) await seeder.update(projectId, 'counter', { content: { count } });

  await seeder.create(projectId, 'database', schemaId, { password: 'none' });
  const leak = await open(admin, 'Connect', {
    items: [patch(projectId, 'database', '/password', erasedValue)],
    publishOnApproval: true,
  });
  await untilState(admin, leak.id, 'published');
  const comments = `/v1/requests/${leak.id}/comments`;
  const comment = await admin.call<Created>('POST', comments, { text: `Is ${erasedValue} right?` });
  await seeder.update(projectId, 'database', { content: { password: 'revoked' } });
  await admin.call('POST', `${project}/configs/database/erasures`, { versions: [2] });
  await admin.call('DELETE', `${comments}/${comment.id}?erase=true`);

  await admin.call('PUT', `${project}/retention`, { versions: 3, days: 0 });
  await eventually(async () => (await admin.send('GET', `${project}/configs/counter/revisions/3`)).status === 410);

  const users: string[] = [];
  for (const email of ['purged@example.com', 'erased@example.com']) {
    const { id } = await admin.call<Created>('POST', '/v1/users', { email, password: 'about to be deleted' });
    await seeder.change('DELETE', `/v1/users/${id}`);
    users.push(id);
  }
  await admin.call('DELETE', `/v1/deleted-users/${users[1]}`);
  return { projectId, users };
}

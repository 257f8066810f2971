import { logInAs } from '../recorded-users';
import type { SeededBasics } from './basics';
import type { Seeder } from './seeder';

/** Seeds two emergency changes across two projects: one is acknowledged in both, in two steps, and one in only one. */
export async function seedAcknowledgements(seeder: Seeder, { olga: olgaId, anything }: SeededBasics) {
  const { id: north } = await seeder.project('north pier');
  const { id: south } = await seeder.project('south pier');
  const projects = [north, south];
  await seeder.grant(north, olgaId, 'editor');
  await seeder.grant(south, olgaId, 'viewer');
  for (const id of projects) await seeder.change('PUT', `/v1/projects/${id}/protection`, { approvals: 1 });

  const olga = await logInAs(seeder.admin.url, 'olga');
  const publishEmergency = (key: string): Promise<string> => {
    const items = projects.map((projectId) => ({
      operation: 'create',
      projectId,
      key,
      schemaId: anything,
      content: 1,
    }));
    return seeder.changeset(`Close the ${key}`, items, { emergency: 'A storm is coming.' });
  };
  const acknowledge = async (id: string, expected: { readonly isSeen: boolean }): Promise<void> => {
    const { isSeen } = await olga.call<typeof expected>('POST', `/v1/requests/${id}/seen`, { note: 'Checked.' });
    if (isSeen !== expected.isSeen) throw new Error(`the emergency change ${id} has isSeen ${isSeen}`);
  };

  const complete = await publishEmergency('gates');
  const partial = await publishEmergency('kiosks');
  for (const id of [complete, partial]) await acknowledge(id, { isSeen: false });
  await seeder.change('PATCH', `/v1/projects/${south}/roles/${olgaId}`, { role: 'editor' });
  await acknowledge(complete, { isSeen: true });
  return { projects };
}

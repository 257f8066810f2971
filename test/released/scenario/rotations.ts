import { RolloutHolder } from '../../support/safety/rollout-holder';
import { logInAs } from '../recorded-users';
import type { SeededBasics } from './basics';
import { act, type ChangeRequest, untilState } from './change-requests';
import type { Seeder } from './seeder';

/** An approved rotation that is not published in the recorded data. */
export interface PendingRotation {
  readonly requestId: string;
  readonly hash: string;
  /** The read route of a config whose whole content is the secret. */
  readonly readPath: string;
  readonly value: string;
}

const newValueOf = (name: string): string => `the new value of ${name} 🔑`;

/** Seeds a project that protects its secrets and lists its approvers, with one secret for each outcome of a rotation. */
export async function seedRotations(seeder: Seeder, { olga: olgaId, anything }: SeededBasics) {
  const { admin } = seeder;
  const { id: projectId, apiKey } = await seeder.project('locksmith');
  const project = `/v1/projects/${projectId}`;
  await seeder.grant(projectId, olgaId, 'editor');
  const names = ['open', 'approved', 'rejected', 'withdrawn', 'published', 'undone', 'outdated', 'staged', 'halted'];
  for (const name of names) {
    await seeder.change('PUT', `${project}/secrets/${name}`, { value: `the first value of ${name}` });
    await seeder.create(projectId, name, anything, { $secret: name });
  }
  const approvers = [`user:${olgaId}`, 'group:operators'];
  await seeder.change('PUT', `${project}/protection`, { approvals: 1, undoHours: 4, secrets: true, approvers });

  const olga = await logInAs(admin.url, 'olga');
  const rotate = (name: string, fields: object = {}): Promise<ChangeRequest> =>
    admin.call('POST', `${project}/secrets/${name}/rotations`, { value: newValueOf(name), ...fields });
  const approved = async (name: string, fields?: object): Promise<ChangeRequest> =>
    act(olga, 'approve', await rotate(name, fields));
  const rollOut = async (name: string, seconds: number): Promise<string> => {
    const { id, hash } = await approved(name, { stages: [{ percent: 100, seconds }] });
    await admin.call('POST', '/v1/rollouts', { requestId: id, hash });
    return id;
  };

  await rotate('open', { note: 'The yearly rotation.' });
  await act(olga, 'reject', await rotate('rejected'), 'The database does not accept it yet.');
  await act(admin, 'withdraw', await rotate('withdrawn'));
  await act(admin, 'publish', await approved('published', { keepPrevious: false }));
  await untilState(admin, (await approved('undone', { publishOnApproval: true })).id, 'published');
  await admin.call('POST', `${project}/secrets/undone/undo`, {});
  await rotate('outdated');
  await seeder.change('PUT', `${project}/secrets/outdated`, { value: 'set in a hurry', emergency: 'It has leaked.' });

  const holder = await RolloutHolder.connect(admin.url, apiKey, { instance: 'workshop' });
  const staged = await rollOut('staged', 1);
  await untilState(admin, staged, 'published');
  const halted = await rollOut('halted', 3_600);
  await admin.call('POST', `/v1/rollouts/${halted}/halt`, { note: 'The password is wrong.' });
  await holder.leave();

  const { id: requestId, hash } = await approved('approved');
  const readPath = `/v1/read/${apiKey}/approved`;
  const pending: PendingRotation = { requestId, hash, readPath, value: newValueOf('approved') };
  return { projectId, rollouts: [staged, halted], apiKey: { apiKey, configs: names }, pending };
}

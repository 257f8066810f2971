import type { Project } from '../../api/find-project';
import { reportSecretUsage, suggestStaging } from './describe-secret';
import type { Secret } from '../shared/secrets';

it.each([
  [['app'], 'run: cg wait app -p shop'],
  [['app', 'nginx.conf'], 'run for each of these configs: cg wait KEY -p shop'],
])('a rotation that changes %j says how to wait for all of them', async (usedBy, hint) => {
  const messages: string[] = [];
  const context = {
    api: { get: () => Promise.resolve({ items: [{ lost: false }] }) },
    out: { message: (text: string) => messages.push(text) },
    targetFlags: ' -p shop',
  } as unknown as Parameters<typeof reportSecretUsage>[0];
  await reportSecretUsage(context, { id: 'shop' } as Project, { name: 'db', usedBy } as unknown as Secret);
  expect(messages.at(-2)).toContain(hint);
  expect(messages.at(-1)).toContain('Before you revoke the replaced value');
});

it('does not fail a rotation if the lookup for a hint fails', async () => {
  const get = (path: string): Promise<object> =>
    path.endsWith('/protection') ? Promise.resolve({ approvals: 1 }) : Promise.reject(new Error('unavailable'));
  const context = { api: { get, list: get }, out: { message: jest.fn() } } as unknown as Parameters<
    typeof suggestStaging
  >[0];
  const [project, secret] = [{ id: 'shop' } as Project, { name: 'db', usedBy: ['app'] } as unknown as Secret];
  await expect(suggestStaging(context, project, 'db')).resolves.toBeUndefined();
  await expect(reportSecretUsage(context, project, secret)).resolves.toBeUndefined();
});

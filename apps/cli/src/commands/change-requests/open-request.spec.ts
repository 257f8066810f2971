import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { Output } from '../shared/output';
import type { RequestDraft } from './open-request';
import { applyOrOpenRequest, approvalHint } from './open-request';

const config = { projectId: 'shop', key: 'menu' };
const draft: RequestDraft = {
  title: 'Change menu',
  items: [{ ...config, operation: 'update', content: { on: true }, expectedVersion: 1 }],
  patches: [{ ...config, operation: 'patch', patch: [{ op: 'add', path: '/on', value: true }] }],
};

/** Opens the change request on a server that rejects patches, and returns the operations that were sent. */
async function openWithRejection(
  status: number,
  problem: { readonly code: string; readonly errors?: object },
): Promise<readonly unknown[]> {
  const text = JSON.stringify({ type: `/problems/${problem.code}`, ...problem });
  const operations: unknown[] = [];
  const change = (_method: string, _path: string, { items }: RequestDraft) => {
    operations.push(items?.[0]?.operation);
    return operations.at(-1) === 'patch'
      ? Promise.reject(new ApiError({ status, headers: {}, text }, 'http://127.0.0.1'))
      : Promise.resolve({ id: '3f2a9c1e', state: 'open', approvalsNeeded: 1, items: [] });
  };
  const out = { message: jest.fn(), differences: jest.fn() } as unknown as Output;
  const get = () => Promise.resolve({ projects: [] });
  const context = { api: { change, get } as unknown as Api, out, targetFlags: '' };
  await applyOrOpenRequest(context, { request: true }, () => draft, jest.fn());
  return operations;
}

it.each([
  ['a cluster that is being upgraded', 503, { code: 'cluster-upgrading' }],
  ['an older server', 400, { code: 'validation-failed', errors: [{ pointer: '/items/0/operation', message: 'bad' }] }],
])('sends the whole content to %s', async (_name, status, problem) => {
  expect(await openWithRejection(status, problem)).toEqual(['patch', 'update']);
});

it('suggests --request after a dry run only if it was not given', () => {
  const items = [{ errors: [{ keyword: 'approval-required', message: 'needs approval' }] }];
  expect(approvalHint(items)).toContain('use --request');
  expect(approvalHint(items, { request: true })).toBe(' The change request will need approval.');
});

it('does not send the whole content after a patch that does not fit', async () => {
  await expect(openWithRejection(409, { code: 'version-conflict' })).rejects.toMatchObject({ status: 409 });
});

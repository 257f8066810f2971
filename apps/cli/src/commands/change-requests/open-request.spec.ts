import { approvalHint } from './open-request';

it('suggests --request after a dry run only if it was not given', () => {
  const items = [{ errors: [{ keyword: 'approval-required', message: 'needs approval' }] }];
  expect(approvalHint(items)).toContain('use --request');
  expect(approvalHint(items, { request: true })).toBe(' The change request will need approval.');
});

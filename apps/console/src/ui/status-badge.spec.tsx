/** @jest-environment ./apps/console/test/browser.cjs */
import type { ChangeRequest } from '../api/change-requests';
import { statusOfRequest } from './status-badge';

it.each([
  ['Ready', { state: 'approved', approvals: [] }],
  ['Approved', { state: 'approved', approvals: [{ id: 'ada' }] }],
  ['Expired unpublished', { state: 'open', approvals: [], isPastExpiry: true }],
])('calls a change request %s', (label, fields) => {
  expect(statusOfRequest({ emergency: null, publishAt: null, ...fields } as ChangeRequest)[0]).toBe(label);
});

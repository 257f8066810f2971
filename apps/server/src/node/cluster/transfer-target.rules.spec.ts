import type { LogMember } from '@config-guardian/raft-node';
import { chooseTransferTarget } from './transfer-target.rules';

const member = (nodeId: string, matchIndex: number, role: LogMember['role'] = 'voter'): LogMember => ({
  nodeId,
  matchIndex,
  role,
  member: `${nodeId}#1`,
  missingEntries: 0,
  lastContactMs: 10,
  state: 'replicate',
});
const target = (members: readonly LogMember[], stalls: Readonly<Record<string, number>>) =>
  chooseTransferTarget(members, new Map(Object.entries(stalls)), 1_000);

describe('chooseTransferTarget', () => {
  it('chooses the most up-to-date voter', () => {
    expect(target([member('node-2', 10), member('node-3', 11)], { 'node-2': 0, 'node-3': 200 })).toBe('node-3');
  });

  it('skips voters whose database is stalled or that did not respond', () => {
    const members = [member('node-2', 10), member('node-3', 11), member('node-4', 12)];
    expect(target(members, { 'node-2': 0, 'node-3': 3_000 })).toBe('node-2');
    expect(target(members, { 'node-3': 3_000 })).toBeUndefined();
  });

  it('never chooses a learner', () => {
    expect(target([member('node-2', 10, 'learner')], { 'node-2': 0 })).toBeUndefined();
  });
});

import { noPrecondition } from '../../../../../test/support/content/config-machine';
import { consumer, key, owner, ShareMachine } from '../../../../../test/support/content/share-machine';
import { removeProtection } from '../../changes/change-requests/commands/remove-protection.command';
import type { SetProtectionV2 } from '../../changes/change-requests/commands/set-protection.command';
import { setSafeguardsV2 } from '../../safety/rollouts/commands/set-safeguards.command';
import { createConfig } from '../configs/commands/create-config.command';
import { updateConfig } from '../configs/commands/update-config.command';
import type { Safeguards } from '../write-gate/safeguards.rules';
import { changeRequests } from '../pending-changes/change-request.table';
import { unlinkConfig } from './commands/unlink-config.command';
import { unshareConfig } from './commands/unshare-config.command';

const copy = { projectId: consumer, key };
const emergency = { id: 'emergency', reason: 'Checkout is down.' };
const stagesOf = (seconds: number): string => JSON.stringify([10, 100].map((percent) => ({ percent, seconds })));

let shares: ShareMachine;
beforeEach(() => void (shares = new ShareMachine()));

const guard = (projectId: string, fields: Partial<Safeguards>): string =>
  shares.try(setSafeguardsV2, { projectId, stages: null, checks: null, sizeGuard: false, ...fields });

function protectBoth(fields: Partial<SetProtectionV2> = {}): void {
  expect([shares.protect(owner, fields), shares.protect(consumer, fields)]).toEqual(['applied', 'applied']);
}

describe("the source's protection", () => {
  it.each<Partial<SetProtectionV2>>([
    { approvals: 2 },
    { undoHours: 1 },
    { emergency: 'nobody' },
    { secrets: true },
    { approvers: ['user:root'] },
  ])('must match a consumer with %j', (stricter) => {
    shares.protect(owner);
    shares.protect(consumer, stricter);
    shares.share();
    expect(shares.link()).toMatch(/^source-less-protected/);
    shares.protect(owner, { ...stricter, ...(stricter.approvers && { approvers: ['user:editor'] }) });
    shares.shareAndLink();
  });

  it.each<Partial<Safeguards>>([{ stages: stagesOf(600) }, { sizeGuard: true }, { requireWork: true }])(
    "must match a consumer's safeguards with %j",
    (stricter) => {
      guard(owner, { stages: stagesOf(60) });
      guard(consumer, { ...stricter, checks: JSON.stringify([{ name: 'errors', query: 'errors', max: 1 }]) });
      shares.share();
      expect(shares.link()).toMatch(/^source-less-protected/);
      guard(owner, stricter);
      expect(shares.link()).toBe('applied');
    },
  );

  it('cannot be overtaken by the consumer or weakened after linking, even by a system administrator', () => {
    shares.shareAndLink();
    expect(shares.protect(consumer)).toMatch(/^source-less-protected: p1, which owns kafka, .* consumer p2/);
    expect(guard(consumer, { sizeGuard: true })).toMatch(/^source-less-protected/);
    protectBoth();
    for (const projectId of [owner, consumer]) expect(guard(projectId, { sizeGuard: true })).toBe('applied');

    expect(shares.protect(owner, { emergency: 'editor' })).toMatch(/^source-less-protected/);
    expect(shares.try(removeProtection, { projectId: owner })).toMatch(/^source-less-protected/);
    expect(guard(owner, {})).toMatch(/^source-less-protected/);
    for (const projectId of [consumer, owner]) expect(shares.try(removeProtection, { projectId })).toBe('applied');
  });

  it('governs the copy', () => {
    shares.shareAndLink();
    protectBoth();
    expect(shares.try(updateConfig, shares.update(owner, '2'))).toMatch(/^approval-required/);
    expect(shares.try(updateConfig, { ...shares.update(owner, '2'), emergency }, 'admin')).toBe('applied');
    expect(shares.config(consumer)).toMatchObject({ content: '2' });
    // The undo window is the source's, and needs no role in the consumer.
    expect(shares.try(updateConfig, shares.update(owner, '1'), 'editor')).toBe('applied');
    expect(shares.config(consumer)).toMatchObject({ content: '1' });
  });
});

describe('a protected consumer', () => {
  it('is linked only by another user than the one who shared', () => {
    protectBoth();
    shares.share(consumer, key, 'root');
    expect(shares.link({}, 'root')).toMatch(/^approval-required.*another admin/);
    expect(shares.link({}, 'customer')).toBe('applied');
  });

  it('gets no value that was written after sharing, but before the source was protected', () => {
    shares.share();
    shares.try(updateConfig, shares.update(owner, '"unreviewed"'));
    protectBoth();
    expect(shares.link()).toMatch(/^approval-required.*share it again/);
    shares.shareAndLink();
  });

  it('needs one of its listed approvers to share or link', () => {
    protectBoth({ approvers: ['user:customer'] });
    shares.share();
    expect(shares.link({}, 'root')).toMatch(/^approval-required.*lists its approvers/);
    expect(shares.link({}, 'customer')).toBe('applied');
  });

  it('loses its copy only in a recorded emergency, which opens no undo window', () => {
    shares.shareAndLink();
    protectBoth();
    expect(shares.try(unshareConfig, { projectId: owner, key, consumerId: consumer })).toMatch(/^approval-required/);
    expect(shares.try(unlinkConfig, copy)).toMatch(/^approval-required/);
    expect(shares.try(unlinkConfig, { ...copy, emergency }, 'customer')).toBe('applied');
    expect(shares.machine.state.of(changeRequests).get(emergency.id)).toMatchObject({ projectId: consumer });
    const recreation = { ...shares.update(consumer, '1'), ...noPrecondition };
    expect(shares.try(createConfig, recreation, 'customer')).toMatch(/^approval-required/);
    expect(shares.try(unshareConfig, { projectId: owner, key, consumerId: consumer }, 'admin')).toBe('applied');
  });

  it('keeps its copy if it allows no emergencies', () => {
    shares.shareAndLink();
    protectBoth({ emergency: 'nobody' });
    expect(shares.try(unlinkConfig, { ...copy, emergency })).toMatch(/^approval-required.*lift the protection first/);
  });
});

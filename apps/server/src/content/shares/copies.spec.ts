import { validated } from '../../../../../test/support/changes/change-request-machine';
import { consensusOf, noPrecondition, root } from '../../../../../test/support/content/config-machine';
import { secretsOf } from '../../../../../test/support/content/secret-services';
import { consumer, key, owner, ShareMachine } from '../../../../../test/support/content/share-machine';
import { deleteProjectV3 } from '../../changes/change-requests/commands/delete-project.command';
import { editChangeRequest } from '../../changes/change-requests/commands/edit-change-request.command';
import {
  openChangeRequest,
  openChangeRequestV2,
} from '../../changes/change-requests/commands/open-change-request.command';
import { openRotation } from '../../changes/change-requests/commands/open-rotation.command';
import { restoreProjectV2 } from '../../changes/change-requests/commands/restore-project.command';
import type { ChangeRequestInput } from '../../changes/change-requests/rules/write-change-request.rules';
import type { ApplyChangeset } from '../../changes/changesets/changeset-payload';
import type { ChangesetItem } from '../../changes/changesets/changeset.rules';
import { applyChangeset, expireChanges } from '../../changes/changesets/commands/apply-changeset.command';
import { eraseVersionsAndCopies } from '../../changes/retention/commands/erase-copies.command';
import { finishRollout, updateRollout } from '../../safety/rollouts/commands/conduct-rollout.command';
import { startRotation } from '../../safety/rollouts/commands/roll-out-rotation.command';
import { startRollout } from '../../safety/rollouts/commands/start-rollout.command';
import { hasLostLinks } from '../../safety/rollouts/rule/consumers.rules';
import { newApp } from '../../safety/rollouts/rule/cuts.rules';
import { type AppProgress, appsOf } from '../../safety/rollouts/rule/progress.rules';
import type { StateView } from '../../storage/consensus/state/state';
import { deleteConfig } from '../configs/commands/delete-config.command';
import { rollbackConfig } from '../configs/commands/rollback-config.command';
import { updateConfig } from '../configs/commands/update-config.command';
import { onConfigChanges } from '../configs/config.events';
import { maxCopiedBytesPerEntry, maxCopiesPerEntry } from '../configs/copies/copy-limits.rules';
import { removedRangesOf } from '../configs/removed-versions.rules';
import { impactVisibilityFor } from '../configs/schema-changes/impact-visibility.rules';
import { configTombstones } from '../configs/tables/configs.table';
import { hasHadSharedSecrets } from '../secret-values/secret.rules';
import { deleteSecret } from '../secrets/commands/delete-secret.command';
import type { RolloutEntity } from '../pending-changes/rollout.entity';
import { rollouts } from '../pending-changes/rollouts.table';
import { shareConfig } from './commands/share-config.command';
import { linkConfig } from './commands/link-config.command';
import { unlinkConfig } from './commands/unlink-config.command';
import { unshareConfig } from './commands/unshare-config.command';

const source = { projectId: owner, key };
const copy = { projectId: consumer, key };
const share = { ...source, consumerId: consumer };
const withSecret = '{"$secret":"token"}';
const inTheFuture = '2027-01-01T00:00:00.000Z';

let shares: ShareMachine;
beforeEach(() => void (shares = new ShareMachine()));

function aRequest(items: readonly ChangesetItem[], until: string | null = null): ChangeRequestInput {
  const details = { requestId: 'request', title: 'Change', note: null, publishAt: null, until, timeZone: null };
  return { ...details, authors: [], source: null, items };
}

function changeTemporarily(...items: readonly ChangesetItem[]): void {
  shares.machine.run(openChangeRequest, aRequest(items, inTheFuture), root);
  shares.machine.run(applyChangeset, { ...shares.changeset(...items), changesetId: 'request', request: 'now' }, root);
}

const stages = '[{"percent":100,"seconds":1}]';

/** Starts the rollout of the change request `request`, and returns the changeset that finishes it. */
function startRolloutOf(item: ChangesetItem, apps: readonly AppProgress[] = []): ApplyChangeset {
  shares.machine.run(openChangeRequestV2, { ...aRequest([item]), stages }, root);
  const changeset = { ...shares.changeset(item), changesetId: 'request' };
  shares.machine.run(startRollout, { ...changeset, request: 'now', apps }, root);
  return changeset;
}

const currentRollout = (): RolloutEntity => shares.machine.state.of(rollouts).get('request')!;

/** Returns the project and the keys of each notification that listeners get from now on. */
function recordNotifications(): readonly string[] {
  const notifications: string[] = [];
  onConfigChanges(shares.machine.events, (projectId, { changes }) =>
    notifications.push(`${projectId}: ${changes.map((change) => change.key).join()}`),
  );
  return notifications;
}

const served = (projectId: string, configKey = key): string =>
  shares.secrets.resolve(shares.config(projectId, configKey)!).content;

describe('a copy', () => {
  beforeEach(() => void shares.shareAndLink());

  it("gets the source's content, author and note in the same log entry, under its own version", () => {
    shares.try(unlinkConfig, copy);
    shares.link();
    const update = { ...shares.update(owner, '2'), note: 'A new broker.' };
    const { index, changes } = shares.machine.append(updateConfig, update, { actor: 'editor' });
    const fields = { ...copy, content: '2', version: 4, sourceProjectId: owner, sourceVersion: 2, modIndex: index };
    expect(shares.config(consumer)).toMatchObject({ ...fields, updatedBy: 'editor' });
    expect(changes.filter(({ table }) => table.name === 'config_revisions').map(({ after }) => after)).toMatchObject([
      source,
      { ...fields, createdBy: 'editor', note: 'A new broker.' },
    ]);
  });

  it('follows a rollback, a temporary change and its expiry', () => {
    shares.try(rollbackConfig, { ...shares.update(owner, '0'), targetVersion: 1 });
    expect(served(consumer)).toBe('0');
    changeTemporarily(shares.update(owner, '2'));
    expect(served(consumer)).toBe('2');
    const restoration = shares.changeset({ ...shares.update(owner, '0'), releases: 'request' });
    const expiry = { ...restoration, ends: 'request', kept: [], failure: null, released: [] };
    shares.machine.run(expireChanges, expiry, { at: Date.parse(inTheFuture) });
    expect(served(consumer)).toBe('0');
  });

  it("shares one notification with the consumer's own config in the same changeset", () => {
    shares.create(consumer, 'own', '1');
    const notifications = recordNotifications();
    shares.try(applyChangeset, shares.changeset(shares.update(owner, '2'), shares.update(consumer, '2', 'own')));
    expect(notifications.toSorted()).toEqual(['p1: kafka', 'p2: kafka,own']);
  });

  it('rejects every other write, even an emergency, an undo or one that changes nothing', () => {
    const update = shares.update(consumer, '2');
    const deletion = { ...copy, ...noPrecondition };
    const undo = { index: shares.machine.index, changesetId: null, isComplete: true };
    const outcomes = [
      shares.try(updateConfig, update),
      shares.try(updateConfig, { ...update, emergency: { id: 'e', reason: 'Checkout is down.' } }),
      shares.try(rollbackConfig, { ...update, targetVersion: 1 }),
      shares.try(deleteConfig, deletion),
      shares.try(applyChangeset, shares.changeset(shares.update(consumer, '1'))),
      shares.try(applyChangeset, { ...shares.changeset({ ...update, isExactUndo: true }), undo }),
      shares.try(openChangeRequest, aRequest([update])),
      shares.try(openChangeRequest, aRequest([{ ...deletion, operation: 'delete' }])),
    ];
    expect(outcomes).toEqual(outcomes.map(() => expect.stringMatching(/^config-linked/)));
    expect(outcomes[0]).toContain('a read-only copy from p1');
    expect(shares.config(consumer)).toMatchObject({ version: 1 });
  });

  it('forms no chain: it cannot be shared, and a shared config cannot become one', () => {
    const third = shares.addProject('p3');
    expect(shares.try(shareConfig, { ...copy, consumerId: third })).toMatch(/^config-linked/);
    shares.create(third, key, '1');
    shares.try(shareConfig, { projectId: third, key, consumerId: owner });
    expect(shares.link({ projectId: owner, sourceProjectId: third, isSameValue: true })).toMatch(/^config-linked/);
  });

  it('cannot move to another source, and is not written again by a repeated link', () => {
    const third = shares.addProject('p3');
    shares.create(third, key, '1');
    shares.try(shareConfig, { projectId: third, key, consumerId: consumer });
    expect(shares.link({ sourceProjectId: third, isSameValue: true })).toMatch(/^config-linked.*already linked/);
    shares.try(updateConfig, shares.update(third, '3'));
    shares.try(unshareConfig, { projectId: third, key, consumerId: consumer });
    expect(shares.link()).toBe('applied');
    expect(shares.config(consumer)).toMatchObject({ version: 1, content: '1', sourceProjectId: owner });
  });

  it('keeps its source and the project of its source from being deleted', () => {
    const deletion = { ...source, ...noPrecondition };
    expect(shares.try(deleteConfig, deletion)).toMatch(/^config-linked.*linked in p2/);
    expect(shares.try(openChangeRequest, aRequest([{ ...deletion, operation: 'delete' }]))).toMatch(/^config-linked/);
    expect(shares.try(deleteProjectV3, { projectId: owner, ifMatch: null })).toMatch(/^config-linked/);
    shares.try(unlinkConfig, copy);
    expect(shares.try(deleteConfig, deletion)).toBe('applied');
    shares.create(owner, key, '2');
    expect(shares.link()).toMatch(/^share-not-found/);
  });

  it('is deleted by unsharing, with a tombstone and a notification', () => {
    const notifications = recordNotifications();
    expect(shares.try(unshareConfig, share, 'admin')).toBe('applied');
    expect(shares.config(consumer)).toBeUndefined();
    expect(shares.machine.state.of(configTombstones).get(consumer, key)).toMatchObject({ lastVersion: 2 });
    expect(notifications).toEqual(['p2: kafka']);
    expect(shares.link()).toMatch(/^share-not-found/);
  });

  it("does not keep the owner's admin from changing the schema", () => {
    const { hidden } = impactVisibilityFor(shares.machine.state, { actorId: 'admin' }, ['s1'], () => false);
    expect(hidden).toBe(0);
  });

  it('is erased with its source, also in a deleted or purged consumer', () => {
    shares.try(updateConfig, shares.update(owner, '2'));
    shares.try(deleteProjectV3, { projectId: consumer, ifMatch: null });
    const copiedVersions = [consumer, 'purged'].map((projectId) => ({ projectId, versions: [1] }));
    const erasure = { ...source, versions: [1], dependencies: [], itemIndexes: [], checkedIndex: shares.machine.index };
    const { changes } = shares.machine.append(eraseVersionsAndCopies, { ...erasure, copiedVersions }, root);
    expect(changes.filter(({ table }) => table.name === 'copy_erasures')).toHaveLength(2);
    shares.try(restoreProjectV2, { projectId: consumer });
    expect(removedRangesOf(shares.machine.state, copy)).toEqual([[1, 1]]);
  });
});

describe('a copy with a secret', () => {
  beforeEach(() => {
    shares.putSecret(owner, 'token', 'shared');
    shares.try(updateConfig, shares.update(owner, withSecret));
    shares.shareAndLink();
  });

  it("resolves the owner's secret, and ignores the consumer's secret of the same name", () => {
    shares.putSecret(consumer, 'token', 'own');
    shares.putSecret(consumer, 'token', 'own, rotated');
    expect([served(consumer), shares.config(consumer)?.version]).toEqual(['"shared"', 1]);
    expect(shares.try(deleteSecret, { projectId: consumer, name: 'token', expectedVersion: null })).toBe('applied');
  });

  it('gets a rotation in one notification for all its copies', () => {
    shares.create(owner, 'sentry', withSecret);
    shares.shareAndLink(consumer, 'sentry');
    const notifications = recordNotifications();
    shares.putSecret(owner, 'token', 'rotated');
    expect(notifications.toSorted()).toEqual(['p1: kafka,sentry', 'p2: kafka,sentry']);
    expect([served(consumer), served(consumer, 'sentry')]).toEqual(['"rotated"', '"rotated"']);
  });

  it("needs the encryption key of the owner's secret", () => {
    const { machine } = shares;
    const { values } = secretsOf(consensusOf(machine), machine.events, `b:${'x'.repeat(32)}`);
    expect(() => values.requireKeys(consumer, () => [shares.config(consumer)!])).toThrow('SECRETS_KEYS');
    expect(() => values.requireKeys(consumer, () => [{ secrets: '{"token":1}' }])).not.toThrow();
  });

  it('marks the consumer as a holder of secrets, even after unlinking', () => {
    shares.try(unlinkConfig, copy);
    expect([consumer, owner].map((id) => hasHadSharedSecrets(shares.machine.state, id))).toEqual([true, false]);
  });

  it('is current when its deleted project is restored, or gone if the share has ended', () => {
    const project = { projectId: consumer, ifMatch: null };
    shares.try(deleteProjectV3, project);
    shares.putSecret(owner, 'token', 'rotated');
    expect(shares.try(deleteConfig, { ...source, ...noPrecondition })).toContain('the deleted project p2');
    expect(shares.try(restoreProjectV2, project)).toBe('applied');
    expect(served(consumer)).toBe('"rotated"');

    shares.try(deleteProjectV3, project);
    expect(shares.try(unshareConfig, share)).toBe('applied');
    expect(shares.try(restoreProjectV2, project)).toBe('applied');
    expect(shares.config(consumer)).toBeUndefined();
  });
});

describe('linking', () => {
  it('replaces an existing config only if it had the same value, and neither has changed since', () => {
    shares.share();
    shares.create(consumer, key, '1');
    expect(shares.link({ isSameValue: false })).toMatch(/^link-conflict/);
    expect(shares.link({ isSameValue: true, checkedIndex: shares.config(owner)!.modIndex })).toMatch(/^schema-changed/);
    expect(shares.link({ isSameValue: true })).toBe('applied');
    expect(shares.config(consumer)).toMatchObject({ version: 2, sourceProjectId: owner, sourceVersion: 1 });
  });

  it('hides the result of the comparison from a caller who could not link', () => {
    shares.create(consumer, key, '1');
    const guess = (): readonly string[] => [true, false].map((isSameValue) => shares.link({ isSameValue }));
    expect(new Set(guess()).size).toBe(1);
    shares.protect(owner);
    shares.protect(consumer);
    shares.share(consumer, key, 'root');
    expect(guess()).toEqual(Array(2).fill(expect.stringMatching(/^approval-required/)));
  });

  it("waits for a temporary change of the consumer's own config", () => {
    shares.share();
    shares.create(consumer, key, '0');
    changeTemporarily(shares.update(consumer, '1'));
    expect(shares.link({ isSameValue: true })).toMatch(/^link-conflict.*temporary change/);
  });

  it("waits for the source's rollout, whose end writes the existing copies", () => {
    const third = shares.addProject('p3');
    shares.shareAndLink(third);
    shares.share();
    const changeset = startRolloutOf(shares.update(owner, '2'));
    const judged = { requestId: 'request', modIndex: shares.machine.index };
    expect(shares.link()).toMatch(/^rollout-running/);
    shares.machine.run(finishRollout, { ...changeset, judged });
    expect(shares.config(third)).toMatchObject({ content: '2', updatedBy: 'root' });
    expect(shares.link()).toBe('applied');
  });

  it("waits for the rollout of the source's secret", () => {
    shares.putSecret(owner, 'token', 'shared');
    shares.try(updateConfig, shares.update(owner, withSecret));
    shares.share();
    const rotation = { projectId: owner, name: 'token', sealed: 'a~next', note: null, keepPrevious: false };
    shares.machine.run(openRotation, { ...rotation, requestId: 'request', stages }, root);
    const start = { requestId: 'request', isDue: false, checkedIndex: shares.machine.index, apps: [] };
    shares.machine.run(startRotation, start, root);
    expect(shares.link()).toMatch(/^rollout-running/);
  });

  it("waits for a rollout of the consumer's own config", () => {
    shares.share();
    shares.create(consumer, key, '1');
    startRolloutOf(shares.update(consumer, '2'));
    expect(shares.link({ isSameValue: true })).toMatch(/^rollout-running/);
  });

  it('needs a permanent config: one that was created temporarily cannot be shared', () => {
    const creation = { projectId: owner, key: 'trial', content: '1', ...validated, expectedVersion: null };
    changeTemporarily({ ...creation, operation: 'create' }, shares.update(owner, '2'));
    expect(shares.share(consumer, 'trial')).toMatch(/^link-conflict/);
    expect(shares.share(consumer, key)).toBe('applied');
  });
});

it('a rollout continues without a consumer that is deleted, and still writes its copy', () => {
  const third = shares.addProject('p3');
  shares.shareAndLink().shareAndLink(third);
  const apps = ['web', 'p2:web', 'p3:web'].map(newApp);
  const changeset = startRolloutOf(shares.update(owner, '2'), apps);
  const judged = () => ({ requestId: 'request', modIndex: currentRollout().modIndex });
  const { state } = shares.machine;
  expect(hasLostLinks(state, currentRollout())).toBe(false);

  expect(shares.try(deleteProjectV3, { projectId: consumer, ifMatch: null })).toBe('applied');
  expect(hasLostLinks(state, currentRollout())).toBe(true);
  shares.machine.run(updateRollout, { ...judged(), apps, step: 'note' });
  expect(hasLostLinks(state, currentRollout())).toBe(false);
  expect(currentRollout().state).toBe('running');
  expect(appsOf(currentRollout()).map(({ app }) => app)).toEqual(['web', 'p3:web']);

  shares.machine.run(finishRollout, { ...changeset, judged: judged() });
  expect(shares.try(restoreProjectV2, { projectId: consumer })).toBe('applied');
  expect([consumer, third].map((projectId) => served(projectId))).toEqual(['2', '2']);
});

describe('one log entry', () => {
  function linkInNewProjects(count: number, ...keys: readonly string[]): void {
    for (let n = 0; n < count; n++) {
      const projectId = shares.addProject(`consumer-${n}`);
      for (const configKey of keys) shares.shareAndLink(projectId, configKey);
    }
  }

  it('writes at most 200 copies', () => {
    linkInNewProjects(maxCopiesPerEntry, key);
    shares.share();
    expect(shares.link()).toMatch(/^too-many-copies/);
    expect(shares.try(updateConfig, shares.update(owner, '2'))).toBe('applied');

    shares.create(owner, 'sentry', '1');
    shares.shareAndLink(consumer, 'sentry');
    const items = [shares.update(owner, '3'), shares.update(owner, '3', 'sentry')];
    expect(shares.try(applyChangeset, shares.changeset(...items))).toMatch(/^too-many-copies/);
    expect(shares.try(openChangeRequest, aRequest(items))).toMatch(/^too-many-copies/);
    const withNoOp = shares.changeset(shares.update(owner, '2'), shares.update(owner, '3', 'sentry'));
    expect(shares.try(applyChangeset, withNoOp)).toBe('applied');
  });

  it('writes at most 16 MiB of copies', () => {
    linkInNewProjects(32, key);
    const contentOf = (bytes: number): string => JSON.stringify('x'.repeat(bytes - 2));
    const maxBytes = maxCopiedBytesPerEntry / 32;
    const tooLarge = shares.machine.attempt(updateConfig, shares.update(owner, contentOf(maxBytes + 1)), root);
    expect(tooLarge).toMatchObject({ code: 'too-many-copies' });
    expect(shares.try(updateConfig, shares.update(owner, contentOf(maxBytes)))).toBe('applied');
    shares.share();
    expect(shares.link()).toMatch(/^too-many-copies/);
  });

  it('always has room for a rotation', () => {
    shares.putSecret(owner, 'token', 'shared');
    for (const configKey of ['a', 'b']) shares.create(owner, configKey, withSecret);
    linkInNewProjects(maxCopiesPerEntry / 2, 'a', 'b');
    shares.share(consumer, 'a');
    expect(shares.link({ key: 'a' })).toMatch(/^too-many-copies: A rotation of the secret token/);
    shares.shareAndLink();
    expect(shares.try(updateConfig, shares.update(owner, withSecret))).toMatch(/^too-many-copies: A rotation/);
    expect(shares.putSecret(owner, 'token', 'rotated').outcome).toMatchObject({ status: 'applied' });
  });

  describe('counts the values of secrets before it is proposed', () => {
    /** Fits twice into the limit in 32 copies, but not three times. */
    const largeValue = 'x'.repeat(200_000);
    const referencing = (count: number): string => `[${Array(count).fill(withSecret).join(',')}]`;
    const admit =
      <Payload extends object>(command: { admit?(state: StateView, payload: Payload): void }, payload: Payload) =>
      () =>
        command.admit?.(shares.machine.state, payload);
    const tooLarge = /would write about 19 MiB of copies/;

    beforeEach(() => {
      shares.putSecret(owner, 'token', largeValue);
      linkInNewProjects(32, key);
    });

    it('in references and templates, for every kind of write', () => {
      expect(admit(updateConfig, shares.update(owner, referencing(2)))).not.toThrow();
      for (const content of [referencing(3), `{"$template":"${'{{secret token}}'.repeat(3)}"}`]) {
        const update = shares.update(owner, content);
        expect(admit(updateConfig, update)).toThrow(tooLarge);
        expect(admit(rollbackConfig, { ...update, targetVersion: 1 })).toThrow(tooLarge);
        expect(admit(applyChangeset, shares.changeset(update))).toThrow(tooLarge);
        for (const command of [openChangeRequest, editChangeRequest])
          expect(admit(command, aRequest([update]))).toThrow(tooLarge);
      }
    });

    it('for a link, and for a later rotation of a secret that several configs use', () => {
      shares.create(owner, 'sentry', referencing(32));
      const link = { projectId: consumer, key: 'sentry', sourceProjectId: owner, isSameValue: false, checkedIndex: 0 };
      shares.share(consumer, 'sentry');
      expect(admit(linkConfig, link)).not.toThrow();
      shares.machine.run(updateConfig, shares.update(owner, referencing(2)), root);
      expect(admit(linkConfig, link)).toThrow(/A rotation of the secret token would write about 19 MiB/);
    });

    it('but not for a rotation or an undo', () => {
      shares.machine.run(updateConfig, shares.update(owner, referencing(2)), root);
      expect(shares.putSecret(owner, 'token', largeValue.repeat(2)).outcome).toMatchObject({ status: 'applied' });
      const items = [shares.update(owner, referencing(3))];
      const undo = { index: 1, changesetId: null, isComplete: true };
      expect(admit(applyChangeset, { ...shares.changeset(...items), undo })).not.toThrow();
      expect(admit(openChangeRequest, { ...aRequest(items), reverts: 1 })).not.toThrow();
    });
  });

  it('always has room for an expiry', () => {
    shares.create(owner, 'sentry', '1');
    linkInNewProjects(maxCopiesPerEntry / 2, key, 'sentry');
    changeTemporarily(shares.update(owner, '2'), shares.update(owner, '2', 'sentry'));
    shares.share();
    expect(shares.link()).toMatch(/^too-many-copies: The expiry/);
  });
});

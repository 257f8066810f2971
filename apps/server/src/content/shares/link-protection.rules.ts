// Changes of a source bypass the write gate of its consumers. These rules keep a link from weakening a consumer.
import type { ProtectionEntity } from '../../access/projects/protection.entity';
import { protections } from '../../access/projects/projects.table';
import { isWeaker, listedApproversOf, passesApproverList, protectionOf } from '../../access/projects/protection.rules';
import type { Caller } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { allCopiesFrom, copiesIn, describeProject } from '../configs/copies/copy.rules';
import type { ConfigShareEntity } from '../configs/tables/config-share.entity';
import { allowsStages } from '../write-gate/safeguards.rules';
import { safeguards } from '../pending-changes/rollouts.table';

function findProtectionGap(source: ProtectionEntity | undefined, consumer: ProtectionEntity): string | undefined {
  if (!source) return 'it requires no approval';
  if (source.approvals < consumer.approvals) return 'it requires fewer approvals';
  if (consumer.secrets && !source.secrets) return 'its protection does not cover secrets';
  // The lists may differ, because the owner's approvers review the source.
  if (listedApproversOf(consumer).length > 0 && listedApproversOf(source).length === 0) return 'it lists no approvers';
  if (isWeaker({ ...consumer, approvers: null }, source))
    return 'it has a longer undo window, or allows more people to make emergency changes';
  return undefined;
}

/** Prometheus checks are not compared, because they are specific to a project's own services. */
function findSafeguardsGap(state: StateView, sourceId: string, consumerId: string): string | undefined {
  const required = state.withDeleted(safeguards).get(consumerId);
  if (!required) return undefined;
  const source = state.withDeleted(safeguards).get(sourceId);
  if (!allowsStages(required, source?.stages)) return 'it does not require equally cautious rollout stages';
  if (required.sizeGuard && !source?.sizeGuard) return 'it has no size guard';
  if (required.requireWork && !source?.requireWork) return 'its safeguards do not have "requireWork"';
  return undefined;
}

/** Rejects unless the source's project has at least the protection and safeguards of the consumer. */
export function requireProtectedSource(state: StateView, sourceId: string, consumerId: string, key: string): void {
  const protection = state.withDeleted(protections).get(consumerId);
  const gap =
    (protection && findProtectionGap(protectionOf(state, sourceId), protection)) ??
    findSafeguardsGap(state, sourceId, consumerId);
  if (gap === undefined) return;
  const [source, consumer] = [describeProject(state, sourceId), describeProject(state, consumerId)];
  reject(
    'source-less-protected',
    `${source}, which owns ${key}, would be less protected than its consumer ${consumer}: ${gap}. ` +
      'Protect the owner at least as strictly as the consumer, or do without the link.',
  );
}

/** Checks the links from and to a project after its protection or safeguards have changed. */
export function requireProtectedLinks(state: StateView, projectId: string): void {
  const checkedPairs = new Set<string>();
  for (const copy of [...copiesIn(state, projectId), ...allCopiesFrom(state, projectId)]) {
    const pair = `${copy.sourceProjectId} ${copy.projectId}`;
    if (!copy.sourceProjectId || checkedPairs.has(pair)) continue;
    checkedPairs.add(pair);
    requireProtectedSource(state, copy.sourceProjectId, copy.projectId, copy.key);
  }
}

/** Without a renewal, one person could change the value after another has shared it, and protect the source only then. */
export const needsRenewal = (state: StateView, { projectId, consumerId, modIndex }: ConfigShareEntity): boolean =>
  protectionOf(state, consumerId) !== undefined && (protectionOf(state, projectId)?.modIndex ?? 0) > modIndex;

/**
 * A link adds a config to a protected project, or hands one over to the owner's reviewers, so it takes two people: one
 * shares, and another links.
 */
export function requireSecondPerson(state: StateView, share: ConfigShareEntity, { actorId }: Caller): void {
  const { projectId: ownerId, key, consumerId, createdBy: sharedBy } = share;
  if (!protectionOf(state, consumerId)) return;
  const [owner, consumer] = [describeProject(state, ownerId), describeProject(state, consumerId)];
  if (sharedBy === actorId)
    reject(
      'approval-required',
      `${consumer} is protected, so the user who shared ${key} cannot also link it. Ask another admin of ${consumer} to link it.`,
    );
  if (needsRenewal(state, share))
    reject(
      'approval-required',
      `The protection of ${owner} has changed since ${key} was shared. Ask an admin of ${owner} to share it again.`,
    );
  if (![sharedBy, actorId].some((userId) => passesApproverList(state, consumerId, userId)))
    reject('approval-required', `${consumer} lists its approvers, so one of them must share or link ${key}.`);
}

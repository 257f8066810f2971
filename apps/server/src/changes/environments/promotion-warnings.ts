import {
  createWarning,
  findBlockedIncludes,
  findSkippedKeys,
  formatConfigPath,
  type PromotionOmissions,
  type SkipReason,
  type Warning,
} from '@config-guardian/values';
import { expiryOf } from '../../content/write-gate/temporary-values.rules';
import type { StateView } from '../../storage/consensus/state/state';
import type { LinkedConfigDto } from '../changesets/linked-configs.dto';
import type { PromotionInput } from './promotion-plan';

interface PromotionOutcome extends PromotionOmissions {
  readonly linkedConfigs: readonly LinkedConfigDto[];
  readonly olderKeys: ReadonlySet<string>;
  readonly promotedKeys: ReadonlySet<string>;
}

const skipReasons: Readonly<Record<SkipReason, string>> = {
  'deleted-in-base': 'the base project deleted it, but the environment has overrides.',
  'temporary-in-source': 'it holds a temporary value in the source.',
  'text-edited': 'the environment has edited this text, and it was not merged.',
};

/** Warns if a promotion does less than its caller asked for, or returns configs to older values. */
export function findPromotionWarnings(
  state: StateView,
  { environmentId: projectId, keys, include, textMode }: PromotionInput,
  outcome: PromotionOutcome,
): readonly Warning[] {
  const namedKeys = keys ?? [];
  const incomplete = (key: string, pointer: string, message: string): Warning =>
    createWarning('promotion-incomplete', { projectId, key, pointer }, message);
  const skipped = findSkippedKeys(outcome, namedKeys).map(({ key, reason }) =>
    incomplete(key, '', `This skips ${key}: ${skipReasons[reason]}`),
  );
  const linked = outcome.linkedConfigs
    .filter(({ key }) => namedKeys.includes(key))
    .map(({ key, message }) => incomplete(key, '', message));
  const blocked = findBlockedIncludes(outcome, include ?? [], textMode === 'keep-conflicts').map(({ key, pointer }) =>
    incomplete(key, pointer, `The environment keeps its override of ${formatConfigPath(key, pointer)}.`),
  );
  const expiring = namedKeys
    .filter((key) => !outcome.promotedKeys.has(key) && expiryOf(state, { projectId, key }).until !== undefined)
    .map((key) => incomplete(key, '', `This does not write ${key}, so its temporary values still expire.`));
  const older = Array.from(outcome.olderKeys, (key) =>
    createWarning('promotion-outdated', { projectId, key }, `${key} gets older values, because the source is behind.`),
  );
  return [...skipped, ...linked, ...blocked, ...expiring, ...older];
}

// `cg share remove` and `cg link remove` both delete copies, which services may be reading.
import { formatCount } from '@config-guardian/values';
import type { Query } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { abortCommand } from '../../terminal/command-error';
import { requireConfirmation } from '../../terminal/prompt';
import { hangingIndent } from '../../terminal/terminal-text';
import { type DeletionPreview, describeInstances, describeUnreachableNode } from '../deletions/deletion-preview';
import type { Context } from '../shared/command';
import type { Pair } from './pairs';

export interface Removal extends Pair {
  readonly key: string;
  readonly path: string;
}

interface RemovalOptions {
  readonly yes?: true | undefined;
  readonly emergency?: string | undefined;
  /** Turns each copy into its consumer's own config instead of deleting it. */
  readonly keep?: true | undefined;
  /** Set if the removals include environments that the user has not named. */
  readonly isExpanded: boolean;
}

export interface RemovalResult {
  readonly removed: readonly Removal[];
  /** One line for each removal that the server has refused. */
  readonly failures: readonly string[];
}

/** Previews all removals, asks once if needed, and then makes those that the server allows. */
export async function removeCopies(
  { api }: Context,
  removals: readonly Removal[],
  { yes, emergency, keep, isExpanded }: RemovalOptions,
): Promise<RemovalResult> {
  const failures: string[] = [];
  const send = async (removal: Removal, query: Query): Promise<{ readonly body: DeletionPreview } | undefined> => {
    try {
      return {
        body: await api.change<DeletionPreview>('DELETE', removal.path, undefined, { emergency, keep, ...query }),
      };
    } catch (error) {
      if (!(error instanceof ApiError) || error.status === 401) throw error;
      failures.push(`${removal.consumer.label}: ${error.message}`);
      return undefined;
    }
  };
  const previews = new Map<Removal, DeletionPreview>();
  for (const removal of removals) {
    const response = await send(removal, { dryRun: true });
    if (response) previews.set(removal, response.body);
  }
  if (keep && isExpanded && !yes && previews.size > 0) {
    const labels = Array.from(previews.keys(), ({ consumer }) => consumer.label).join(', ');
    await requireConfirmation('Continue?', [...failures, `This would unlink and keep the config in ${labels}.`]);
  }
  const copies = [...previews].filter(([, { configs }]) => configs > 0);
  const needsConfirmation = copies.some(([, preview]) => isExpanded || mayBeInUse(preview));
  if (needsConfirmation && !yes)
    await requireConfirmation('Delete them?', [
      ...failures,
      ...hangingIndent(['This would delete these copies:', ...copies.flatMap(describeCopy)]),
      "To keep a copy as its project's own config, run: cg link remove KEY --keep",
    ]);
  const removed: Removal[] = [];
  // Without `confirm`, the server refuses a copy that an instance has started to use since the preview.
  for (const [removal, preview] of previews)
    if (await send(removal, { confirm: yes ?? mayBeInUse(preview) })) removed.push(removal);
  return { removed, failures };
}

const mayBeInUse = ({ instances, unreachableNodes = [] }: DeletionPreview): boolean =>
  instances > 0 || unreachableNodes.length > 0;

const describeCopy = ([{ key, consumer }, preview]: readonly [Removal, DeletionPreview]): readonly string[] => [
  `${key} in ${consumer.label}, delivered to ${describeInstances(preview.instances)}.`,
  ...(preview.unreachableNodes ?? []).map(describeUnreachableNode),
];

/** Prints the removals as data if `--output` asks for that, and fails if any is left. */
export function finishRemoval({ out }: Context, removed: readonly Removal[], problems: readonly string[]): void {
  out.object(
    removed.map(({ key, owner, consumer }) => ({ key, owner, consumer })),
    '',
  );
  if (problems.length > 0)
    abortCommand('differs', [...problems, `Incomplete: ${formatCount(problems.length, 'project')} did not change.`]);
}

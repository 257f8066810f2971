import { type JsonValue, formatCount, jsonText, isApprovalError } from '@config-guardian/values';
import { errorMessage, isDirectWriteError } from '../../../api/policy-errors';
import { type ChangeOptions, opensChangeRequest } from '../../change-requests/change-options';
import type { ChangesetItem } from '../../change-requests/open-request';
import { abortCommand, CommandError, errorLinesOf, nothingChanged } from '../../../terminal/command-error';
import type { Output } from '../../shared/output';
import type { Project } from '../../../api/find-project';
import type { Step } from '../plan/plan';
import type { Changeset } from './send-changeset';

/** Steps that are sent as one changeset. */
export interface Part {
  readonly steps: readonly Step[];
  /** The steps in the format of the API, in the same order. */
  readonly items: readonly ChangesetItem[];
}

/** The server's limits for one changeset (docs/reference/limits.md). */
const limits = { items: 200, bytes: 4_500_000 };

/** The server's upper bound on the size of an item without its content. */
const itemOverheadBytes = 1_500;

/** Fails if the items clearly do not fit in one changeset. The server decides borderline cases. */
export function requireOnePart(items: readonly ChangesetItem[]): void {
  const bytes = items.reduce((sum, item) => sum + Buffer.byteLength(jsonText(item)), 0);
  if (items.length > limits.items || bytes > limits.bytes)
    abortCommand(
      'failed',
      `Cannot apply ${items.length} configs (${bytes} bytes) atomically: the limit is ${limits.items} configs and ` +
        `${limits.bytes} bytes. Nothing was sent. Add --in-parts to apply them as several changesets.`,
    );
}

/**
 * Splits the changes into parts that each fit in a changeset. Deletions come last, so that a config that is renamed is
 * never missing under both keys.
 */
export function splitIntoParts({ steps, items }: Part): readonly Part[] {
  const changes = steps.map((step, index) => ({ step, item: items[index] as ChangesetItem }));
  const writes = changes.filter(({ step }) => step.kind !== 'delete');
  const deletions = changes.filter(({ step }) => step.kind === 'delete');
  const parts: { steps: Step[]; items: ChangesetItem[]; bytes: number }[] = [];
  for (const { step, item } of [...writes, ...deletions]) {
    const bytes = maxSizeOf(step);
    let part = parts.at(-1);
    if (!part || part.items.length === limits.items || part.bytes + bytes > limits.bytes) {
      part = { steps: [], items: [], bytes: 0 };
      parts.push(part);
    }
    part.steps.push(step);
    part.items.push(item);
    part.bytes += bytes;
  }
  return parts;
}

/** The server counts the new content or the one that an undo would restore, whichever is larger, as a JSON string. */
function maxSizeOf(step: Step): number {
  // The JSON text is encoded twice because the escaped quotes count too.
  const sizeOf = (content: JsonValue): number => Buffer.byteLength(JSON.stringify(jsonText(content)));
  const newBytes = step.kind === 'delete' ? 0 : sizeOf(step.local.value);
  return Math.max(newBytes, step.kind === 'create' ? 0 : sizeOf(step.remote.content)) + itemOverheadBytes;
}

/** Runs a dry run of every part, and fails unless all of them can be applied. Returns the items of the dry runs. */
export async function validateParts(
  project: Project,
  parts: readonly Part[],
  options: ChangeOptions,
  dryRun: (part: Part, earlierGrowthBytes: number) => Promise<Changeset>,
): Promise<Changeset['items']> {
  const requestAdvice = `To open change requests, list up to ${limits.items} keys for each: cg apply DIR KEY... --request`;
  if (opensChangeRequest(options))
    abortCommand('failed', [
      `${nothingChanged} The changes need ${parts.length} parts, and a change request holds only one.`,
      requestAdvice,
    ]);
  const previews: Changeset['items'][number][] = [];
  const failures: CommandError[] = [];
  let growthBytes = 0;
  for (const part of parts) {
    try {
      const preview = await dryRun(part, growthBytes);
      previews.push(...preview.items);
      growthBytes = preview.growthBytes ?? 0;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      failures.push(error);
    }
  }
  if (failures[0]) abortCommand(failures[0].reason, [...failures.flatMap(errorLinesOf), nothingChanged]);
  // The content is valid, but the project may require approval or a rollout. --emergency bypasses that.
  const policyError = previews.flatMap(({ errors = [] }) => errors).find(isDirectWriteError);
  if (!policyError || options.emergency !== undefined) return previews;
  if (!isApprovalError(policyError)) return abortCommand('failed', `${nothingChanged} ${errorMessage(policyError)}`);
  return abortCommand('failed', [
    `${nothingChanged} Changes in ${project.name} require approval, and --in-parts does not open change requests.`,
    requestAdvice,
    `To bypass approval for all ${parts.length} parts, add --emergency "REASON".`,
  ]);
}

/** Sends the parts in order. If one fails, the command fails and reports which parts were applied. */
export async function sendParts(
  out: Output,
  parts: readonly Part[],
  send: (part: Part) => Promise<Changeset>,
): Promise<readonly Changeset[]> {
  const changesets: Changeset[] = [];
  for (const [index, part] of parts.entries()) {
    const label = `part ${index + 1} of ${parts.length}`;
    try {
      changesets.push(await send(part));
    } catch (error) {
      const appliedCount = changesets.flatMap(({ items }) => items).length;
      out.message(
        `Incomplete: ${label} failed, after ${formatCount(appliedCount, 'config')} had been changed. ` +
          'Fix the cause below, and run the same command again to apply the rest.',
      );
      throw error instanceof CommandError ? new CommandError(error.reason, errorLinesOf(error)) : error;
    }
    out.message(`Applied ${label} (${formatCount(part.items.length, 'config')}).`);
  }
  return changesets;
}

import type { Command } from 'commander';
import { defineCommand, withContext } from '../command-line/command';
import type { Output } from '../command-line/output';
import { count } from '../command-line/output';
import { configUrlPath } from '../configs/stored-config';
import { describeInstances, countBaseInstances, previewDeletion } from '../deletions/deletion-preview';
import { remindToPromote } from '../environments/sibling-environments';
import { FormatError } from '../files/file-format';
import type { ChangeOptions } from '../change-requests/change-options';
import { opensChangeRequest, withChangeOptions } from '../change-requests/change-options';
import type { RequestDraft } from '../change-requests/open-request';
import { approvalHint, changeOrRequest } from '../change-requests/open-request';
import { warnAboutExposedValues } from '../secrets/reference-changes';
import { formatCommitNote } from './applied-commits';
import type { Comparison } from './compare-directory';
import { compareDirectory, listDifferences, describeDifferences, convertSteps } from './compare-directory';
import { requireNoConflict } from './conflicts';
import { parseDirectory, readDirectory, updateFile } from './local-configs';
import {
  isAlreadyRequested,
  formatMergeNote,
  describeOrigin,
  applyTitlePrefix,
  withdrawEarlier,
} from './merged-commits';
import { SchemasFile } from './schemas-file';
import type { Step } from './plan';
import { requireSafePrune } from './removed-files';
import type { Changeset } from './send-changeset';
import { toChangesetItems, sendChangeset, withFileLocations } from './send-changeset';
import { warnAboutSkippedFiles, findSkippedFiles } from './skipped-files';

interface Options extends ChangeOptions {
  readonly base?: string;
  readonly dryRun?: true;
  readonly prune?: true;
}

export const applyCommand = (): Command =>
  withChangeOptions(
    defineCommand('apply', 'Apply changes in local files to the server atomically', [
      'cg apply configs --dry-run',
      'cg apply configs --note "Raise the checkout timeout"',
      '# In CI: open a change request for the last commit',
      'cg apply configs --base HEAD~1 --prune --request',
    ]),
  )
    .argument('<dir>', 'Directory with one file per config, as written by cg pull', parseDirectory)
    .argument('[keys...]', 'Config keys to apply; defaults to all')
    .option('--base <commit>', 'Compare against this commit instead of the last pull, for CI pipelines')
    .option('--dry-run', 'Show and validate the changes without applying them')
    .option('--prune', 'Delete configs whose files were removed')
    .action(
      withContext(async (context, directory: string, keys: readonly string[], options: Options) => {
        const { api, out } = context;
        const { base, dryRun, note, emergency, prune = false } = options;
        const isRequest = opensChangeRequest(options);
        const files = readDirectory(directory, keys);
        const unread = findSkippedFiles(directory);
        const hasExplicitKeys = keys.length > 0;
        if (!hasExplicitKeys) warnAboutSkippedFiles(out, directory, unread);
        const comparison = await compareDirectory(context, directory, files, {
          keys,
          base,
          isDryRun: dryRun === true,
          isRequest,
        });
        const { merge } = comparison;
        const { name, id } = comparison.project;
        const schemas = new SchemasFile(directory);
        if (prune) await requireSafePrune(comparison, { directory, unread, hasExplicitKeys });
        requireNoConflict(comparison, directory, prune);
        const plannedSteps = selectSteps(comparison, prune, out);
        for (const key of deletedKeys(plannedSteps)) {
          const preview = await previewDeletion(api, configUrlPath(comparison.project, key));
          const instanceCount = preview ? countBaseInstances(preview) : 0;
          if (instanceCount > 0)
            out.message(`${key} will be deleted from ${name}, but is in use by ${describeInstances(instanceCount)}.`);
        }
        const steps = await convertSteps(api, plannedSteps, schemas);
        const items = await toChangesetItems(api, id, steps, schemas);
        if (items.length === 0) {
          if (!dryRun) recordApplied(comparison, [], { items: [] }, out);
          out.object({ items }, '');
          out.message(`Nothing to change in ${name}.`);
          return dryRun ? undefined : withdrawEarlier(context, merge);
        }
        const differences = listDifferences({
          ...comparison,
          plan: { ...comparison.plan, steps, newer: [], conflicts: [] },
        });
        const title = `${applyTitlePrefix}${items.map(({ key }) => key).join(', ')}`.slice(0, 200);
        const request = { title, note: merge ? formatCommitNote(merge.folder.head, note) : note, dryRun, items };
        if (dryRun) {
          const dryRunResult = await withFileLocations(steps, context.targetFlags, () => sendChangeset(api, request));
          out.differences(differences, describeDifferences(differences));
          return out.message(`Dry run: the changes are valid for ${name}.${approvalHint(dryRunResult.items)}`);
        }
        if (isRequest && (await isAlreadyRequested(context, merge, options))) return;
        const buildDraft = async (): Promise<RequestDraft> => ({
          title,
          items,
          note: merge ? formatMergeNote(merge, note) : note,
          ...(await describeOrigin(comparison, directory, keys)),
        });
        const changeset = await withFileLocations(steps, context.targetFlags, () =>
          changeOrRequest(context, options, buildDraft, () => {
            recordSent(comparison, steps);
            return sendChangeset(api, { ...request, emergency });
          }),
        );
        if (!changeset) return;
        out.differences(changeset, describeDifferences(differences));
        recordApplied(comparison, steps, changeset, out);
        for (const { key, changes } of differences) warnAboutExposedValues(context, key, changes);
        out.message(`Changed ${count(items.length, 'config')} in ${name}.`);
        for (const key of deletedKeys(steps))
          out.message(`Deleted ${key} from ${name}. To restore it, run: cg rollback ${key}${context.targetFlags}`);
        await remindToPromote(
          context,
          comparison.project,
          items.map(({ key }) => key),
        );
      }),
    );

const deletedKeys = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : []));

/** Returns the steps to send, and reports those that are skipped. */
function selectSteps({ plan, server }: Comparison, prune: boolean, out: Output): readonly Step[] {
  for (const key of plan.newer)
    out.message(`Skipped ${key}: it was only ${server.has(key) ? 'changed' : 'deleted'} on the server.`);
  if (prune) return plan.steps;
  for (const key of deletedKeys(plan.steps))
    out.message(`The file for ${key} was removed. Use --prune to delete the config.`);
  return plan.steps.filter(({ kind }) => kind !== 'delete');
}

/**
 * Records what is about to be sent. If this run is interrupted before the response, the next one would otherwise
 * mistake the change for another user's.
 */
function recordSent({ pulledVersions, files }: Comparison, steps: readonly Step[]): void {
  if (!pulledVersions) return;
  for (const step of steps) {
    if (step.kind === 'delete') continue;
    const { key, value } = step.local;
    pulledVersions.recordSent(
      key,
      value,
      step.kind === 'update' && step.isMerged ? (files.get(key)?.value ?? value) : value,
    );
  }
  try {
    pulledVersions.save();
  } catch (error) {
    // Saving is retried after the response, and any error is reported then.
    if (!isFileError(error)) throw error;
  }
}

/**
 * Records the new versions as the base of the next comparison. Also writes merged server changes to the files, or the
 * next run would revert them.
 */
function recordApplied(
  { plan, pulledVersions }: Comparison,
  steps: readonly Step[],
  changeset: Changeset,
  out: Output,
): void {
  if (!pulledVersions || (steps.length === 0 && plan.same.every((stored) => pulledVersions.isCurrent(stored)))) return;
  for (const stored of plan.same) pulledVersions.record(stored);
  const versions = new Map(changeset.items.map(({ key, version }) => [key, version]));
  for (const step of steps) {
    if (step.kind === 'delete') {
      pulledVersions.forget(step.stored.key);
      continue;
    }
    const { key, value: content, path } = step.local;
    const isWritten = tryWrite(out, `Could not merge the server's changes to ${key} into ${path}`, () => {
      if (step.kind !== 'update' || !step.isMerged) return;
      updateFile(step.local, content);
      out.message(`Merged the server's changes to ${key} into ${path}.`);
    });
    if (isWritten) pulledVersions.record({ key, version: versions.get(key) ?? 0, content });
  }
  tryWrite(out, 'Could not record the base versions for the next run', () => pulledVersions.save());
}

/** Reports a file error without failing the command, because the server has already applied the change. */
function tryWrite(out: Output, consequence: string, work: () => void): boolean {
  try {
    work();
    return true;
  } catch (error) {
    if (!isFileError(error)) throw error;
    out.message(`${consequence}: ${(error as Error).message}`);
    return false;
  }
}

const isFileError = (error: unknown): boolean =>
  error instanceof FormatError || (error as NodeJS.ErrnoException).code !== undefined;

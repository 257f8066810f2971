import type { Command } from 'commander';
import { aCommand, running } from '../command-line/command';
import type { Output } from '../command-line/output';
import { count } from '../command-line/output';
import { pathOf } from '../configs/stored-config';
import { describeProcesses, ownProcesses, previewDeletion } from '../deletions/deletion-preview';
import { tellUnpromoted } from '../environments/sibling-environments';
import { Mistake } from '../files/file-format';
import type { Agreement } from '../requests/agreement-options';
import { isForLater, takesAgreement } from '../requests/agreement-options';
import type { RequestDraft } from '../requests/leave-request';
import { approvalIn, changeOrRequest } from '../requests/leave-request';
import { tellReplacedTexts } from '../secrets/replaced-texts';
import { noteOfCommit } from './applied-commits';
import type { Compared } from './compare-directory';
import { compare, differencesIn, describeDifferences, convertSteps } from './compare-directory';
import { requireNoConflict } from './conflicts';
import { directoryName, readDirectory, writeInto } from './local-configs';
import { isAskedFor, noteOfMerge, originOf, titleOfApply, withdrawEarlier } from './merged-commits';
import { NamedSchemas } from './named-schemas';
import type { Step } from './plan';
import { requireRemoved } from './removed-files';
import type { Changeset } from './send-changeset';
import { itemsOf, sendChangeset, withPlaces } from './send-changeset';
import { tellUnread, unreadFiles } from './unread-files';

interface Options extends Agreement {
  readonly base?: string;
  readonly dryRun?: true;
  readonly prune?: true;
}

export const applyCommand = (): Command =>
  takesAgreement(
    aCommand('apply', 'Apply changes in local files to the server atomically', [
      'cg apply configs --dry-run',
      'cg apply configs --note "Raise the checkout timeout"',
      '# In CI: open a change request for the last commit',
      'cg apply configs --base HEAD~1 --prune --request',
    ]),
  )
    .argument('<dir>', 'Directory with one file per config, as written by cg pull', directoryName)
    .argument('[keys...]', 'Config keys to apply; defaults to all')
    .option('--base <commit>', 'Compare against this commit instead of the last pull, for CI pipelines')
    .option('--dry-run', 'Show and validate the changes without applying them')
    .option('--prune', 'Delete configs whose files were removed')
    .action(
      running(async (context, directory: string, keys: readonly string[], options: Options) => {
        const { api, out } = context;
        const { base, dryRun, note, emergency, prune = false } = options;
        const isRequest = isForLater(options);
        const files = readDirectory(directory, keys);
        const unread = unreadFiles(directory);
        const isNamed = keys.length > 0;
        if (!isNamed) tellUnread(out, directory, unread);
        const compared = await compare(context, directory, files, { keys, base, isTrial: dryRun === true, isRequest });
        const { merge } = compared;
        const { name, id } = compared.project;
        const schemas = new NamedSchemas(directory);
        if (prune) await requireRemoved(compared, { directory, unread, isNamed });
        requireNoConflict(compared, directory, prune);
        const wanted = stepsOf(compared, prune, out);
        for (const key of keysOfDeleted(wanted)) {
          const preview = await previewDeletion(api, pathOf(compared.project, key));
          const own = preview ? ownProcesses(preview) : 0;
          if (own > 0) out.tell(`${key} will be deleted from ${name}, but is in use by ${describeProcesses(own)}.`);
        }
        const steps = await convertSteps(api, wanted, schemas);
        const items = await itemsOf(api, id, steps, schemas);
        if (items.length === 0) {
          if (!dryRun) takeApplied(compared, [], { items: [] }, out);
          out.object({ items }, '');
          out.tell(`Nothing to change in ${name}.`);
          return dryRun ? undefined : withdrawEarlier(context, merge);
        }
        const differences = differencesIn({ ...compared, plan: { ...compared.plan, steps, newer: [], conflicts: [] } });
        const title = `${titleOfApply}${items.map(({ key }) => key).join(', ')}`.slice(0, 200);
        const request = { title, note: merge ? noteOfCommit(merge.folder.head, note) : note, dryRun, items };
        if (dryRun) {
          const tried = await withPlaces(steps, context.target, () => sendChangeset(api, request));
          out.differences(differences, describeDifferences(differences));
          return out.tell(`Dry run: the changes are valid for ${name}.${approvalIn(tried.items)}`);
        }
        if (isRequest && (await isAskedFor(context, merge, options))) return;
        const asked = async (): Promise<RequestDraft> => ({
          ...{ title, items, note: merge ? noteOfMerge(merge, note) : note },
          ...(await originOf(compared, directory, keys)),
        });
        const changeset = await withPlaces(steps, context.target, () =>
          changeOrRequest(context, options, asked, () => {
            noteSent(compared, steps);
            return sendChangeset(api, { ...request, emergency });
          }),
        );
        if (!changeset) return;
        out.differences(changeset, describeDifferences(differences));
        takeApplied(compared, steps, changeset, out);
        for (const { key, changes } of differences) tellReplacedTexts(context, key, changes);
        out.tell(`Changed ${count(items.length, 'config')} in ${name}.`);
        for (const key of keysOfDeleted(steps))
          out.tell(`Deleted ${key} from ${name}. To restore it, run: cg rollback ${key}${context.target}`);
        await tellUnpromoted(
          context,
          compared.project,
          items.map(({ key }) => key),
        );
      }),
    );

const keysOfDeleted = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : []));

/** Returns the steps to send, and reports those that are skipped. */
function stepsOf({ plan, server }: Compared, prune: boolean, out: Output): readonly Step[] {
  for (const key of plan.newer)
    out.tell(`Skipped ${key}: it was only ${server.has(key) ? 'changed' : 'deleted'} on the server.`);
  if (prune) return plan.steps;
  for (const key of keysOfDeleted(plan.steps))
    out.tell(`The file for ${key} was removed. Use --prune to delete the config.`);
  return plan.steps.filter(({ kind }) => kind !== 'delete');
}

/**
 * Records what is about to be sent. If this run is interrupted before the response, the next one would otherwise
 * mistake the change for another user's.
 */
function noteSent({ notes, files }: Compared, steps: readonly Step[]): void {
  if (!notes) return;
  for (const step of steps) {
    if (step.kind === 'delete') continue;
    const { key, value } = step.local;
    notes.noteSent(key, value, step.kind === 'update' && step.isMerged ? (files.get(key)?.value ?? value) : value);
  }
  try {
    notes.save();
  } catch (error) {
    // Saving is retried after the response, and any error is reported then.
    if (!isOfDisk(error)) throw error;
  }
}

/**
 * Records the new versions as the base of the next comparison. Also writes merged server changes to the files, or the
 * next run would revert them.
 */
function takeApplied({ plan, notes }: Compared, steps: readonly Step[], changeset: Changeset, out: Output): void {
  if (!notes || (steps.length === 0 && plan.same.every((stored) => notes.isStill(stored)))) return;
  for (const stored of plan.same) notes.note(stored);
  const versions = new Map(changeset.items.map(({ key, version }) => [key, version]));
  for (const step of steps) {
    if (step.kind === 'delete') {
      notes.forget(step.stored.key);
      continue;
    }
    const { key, value: content, path } = step.local;
    const isWritten = unlessRefused(out, `Could not merge the server's changes to ${key} into ${path}`, () => {
      if (step.kind !== 'update' || !step.isMerged) return;
      writeInto(step.local, content);
      out.tell(`Merged the server's changes to ${key} into ${path}.`);
    });
    if (isWritten) notes.note({ key, version: versions.get(key) ?? 0, content });
  }
  unlessRefused(out, 'Could not record the base versions for the next run', () => notes.save());
}

/** Reports a file error without failing the command, because the server has already applied the change. */
function unlessRefused(out: Output, consequence: string, work: () => void): boolean {
  try {
    work();
    return true;
  } catch (error) {
    if (!isOfDisk(error)) throw error;
    out.tell(`${consequence}: ${(error as Error).message}`);
    return false;
  }
}

const isOfDisk = (error: unknown): boolean =>
  error instanceof Mistake || (error as NodeJS.ErrnoException).code !== undefined;

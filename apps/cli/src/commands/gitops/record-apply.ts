// Keeps the directory and its record of pulled versions in step with what `cg apply` sends to the server.
import { type JsonValue, isSameJsonValue, jsonText } from '@config-guardian/values';
import type { Output } from '../shared/output';
import type { StoredConfig } from '../shared/stored-config';
import { FormatError } from '../../files/file-format';
import type { Comparison } from './compare-directory';
import { mappedNameOf } from './file-mappings';
import { withKnownTypes } from './local-configs';
import { type Plan, type Step, overlayEdits } from './plan';
import type { Changeset } from './send-changeset';
import { describeTemporaryValues } from './temporary-changes';
import { updateFile } from './write-files';

/**
 * Records what is about to be sent. If this run is interrupted before the response, the next run would otherwise
 * mistake the change for another user's.
 */
export function recordSent({ pulledVersions, files }: Comparison, steps: readonly Step[]): void {
  if (!pulledVersions) return;
  for (const step of steps) {
    if (step.kind === 'delete') continue;
    const { key, value } = step.local;
    const file = step.kind === 'update' && step.isMerged ? files.get(key) : undefined;
    pulledVersions.recordSent(key, value, file?.value ?? value);
  }
  try {
    pulledVersions.save();
  } catch (error) {
    // Saving is retried after the response, and any error is reported then.
    if (!isFileError(error)) throw error;
  }
}

/** Records the edits in a new change request, so that a later run can tell its publication from a change by others. */
export function recordRequested(
  { pulledVersions, files, branch }: Comparison,
  steps: readonly Step[],
  requestId: string,
  out: Output,
): void {
  if (!pulledVersions) return;
  pulledVersions.recordRequested(
    steps.map((step) => {
      if (step.kind === 'delete') return { requestId, branch, key: step.stored.key };
      const { local } = step;
      const { key } = local;
      const isUpdate = step.kind === 'update';
      // A merged step includes the server's changes, but only the file's own content may become its base.
      const { value } = isUpdate && step.isMerged ? withKnownTypes(files.get(key) ?? local, local.value) : local;
      const base = isUpdate ? jsonText(step.base) : undefined;
      return { requestId, branch, key, base, edited: jsonText(value), mappedName: mappedNameOf(local) };
    }),
  );
  tryWrite(out, 'Could not record the change request for the next run', () => pulledVersions.save());
}

/**
 * Records the new versions as the base of the next comparison. Also writes merged server changes to the files, or the
 * next run would revert them.
 */
export function recordApplied(
  { directory, plan, files, pulledVersions }: Comparison,
  steps: readonly Step[],
  changeset: Changeset,
  out: Output,
): void {
  if (!pulledVersions) return;
  const isRecorded = (stored: StoredConfig): boolean =>
    pulledVersions.isCurrent(stored) &&
    !pulledVersions.awaitsCreation(stored.key) &&
    pulledVersions.savedBaseOf(stored.key) === undefined &&
    pulledVersions.mappedNameOf(stored.key) === mappedNameOf(files.get(stored.key));
  // Do not rewrite the record if it is up to date.
  if (steps.length === 0 && plan.unchangedConfigs.every(isRecorded)) return;
  for (const stored of plan.unchangedConfigs) pulledVersions.recordMatch(stored, files.get(stored.key));
  const versions = new Map(changeset.items.map(({ key, version }) => [key, version]));
  for (const step of steps) {
    if (step.kind === 'delete') {
      pulledVersions.recordDeletion(step.stored.key, versions.get(step.stored.key) ?? 0);
      continue;
    }
    const { key, value: content, path } = step.local;
    const { fileContent, base } = withoutTemporaryValues(plan, step);
    if (!isSameJsonValue(base, content)) out.message(describeTemporaryValues(key));
    const includesServerChanges = step.kind === 'update' && (step.isMerged || plan.permanentFiles.has(key));
    if (includesServerChanges && !isSameJsonValue(fileContent, files.get(key)?.value ?? null)) {
      const failure = `Could not merge the server's changes to ${key} into ${path}`;
      if (!tryWrite(out, failure, () => updateFile(directory, step.local, fileContent))) continue;
      out.message(`Merged the server's changes to ${key} into ${path}.`);
    }
    pulledVersions.record({ key, version: versions.get(key) ?? 0, content }, step.local, base);
  }
  tryWrite(out, 'Could not record the base versions for the next run', () => pulledVersions.save());
}

/** Returns the content of an applied step's file, and the base of its next comparison. */
function withoutTemporaryValues(
  { permanentFiles }: Plan,
  step: Exclude<Step, { kind: 'delete' }>,
): { readonly fileContent: JsonValue; readonly base: JsonValue } {
  const { key, value } = step.local;
  const fileContent = permanentFiles.get(key);
  if (fileContent === undefined || step.kind === 'create') return { fileContent: value, base: value };
  const { content, permanentContent = content } = step.stored;
  // The new base is the server's permanent content plus the edits that were just sent.
  return { fileContent, base: overlayEdits(content, value, permanentContent) };
}

/** Reports a file error without failing the command, because the server has already applied the change. */
function tryWrite(out: Output, failure: string, work: () => void): boolean {
  try {
    work();
    return true;
  } catch (error) {
    if (!isFileError(error)) throw error;
    out.message(`${failure}: ${(error as Error).message}`);
    return false;
  }
}

const isFileError = (error: unknown): boolean =>
  error instanceof FormatError || (error as NodeJS.ErrnoException).code !== undefined;

// Updates `pulledVersions`, the local record of each file's merge base, before and after `cg apply` sends its changes
// (`steps`). A run with --base records only uncommitted edits (`workingCopy`), and never writes the files.
// `step.local.value` is the content to send. If the step `isMerged`, that content has server changes that the file lacks.
import { type JsonValue, isSameJsonValue, jsonText } from '@config-guardian/values';
import type { Output } from '../../shared/output';
import type { StoredConfig } from '../../shared/stored-config';
import { FormatError } from '../../../files/file-format';
import type { Comparison } from '../comparison/compare-directory';
import { mappedNameOf } from '../directory/file-mappings';
import { normalizeLike } from '../directory/local-configs';
import { type Plan, type Step, overlayEdits } from '../plan/plan';
import type { SentEdit } from '../merge-base/pulled-versions';
import type { Changeset } from './send-changeset';
import { describeTemporaryValues } from '../comparison/temporary-changes';
import { updateFile } from '../pull/write-files';

/** Records what is about to be sent, so that the run after an interrupted one recognizes the change as its own. */
export function recordSent({ pulledVersions, files }: Comparison, steps: readonly Step[]): void {
  if (!pulledVersions) return;
  for (const step of steps) {
    if (step.kind === 'delete') continue;
    const { key, value } = step.local;
    const unmergedFile = step.kind === 'update' && step.isMerged ? files.get(key) : undefined;
    pulledVersions.recordSent(key, value, unmergedFile?.value ?? value);
  }
  try {
    pulledVersions.save();
  } catch (error) {
    // Saving is retried after the response, and any error is reported then.
    if (!isFileError(error)) throw error;
  }
}

/** Records the edits in a new change request, so that a later run can tell its publication from a change by others. */
export function recordRequested(comparison: Comparison, steps: readonly Step[], requestId: string, out: Output): void {
  const { workingCopy, branch } = comparison;
  workingCopy?.recordRequested(steps.map((step) => ({ requestId, branch, ...toSentEdit(comparison, step) })));
  tryWrite(out, 'Could not record the change request for the next run', () => workingCopy?.save());
}

function toSentEdit({ files, commitRange }: Comparison, step: Step): SentEdit {
  const toUncommitted = (file: string | null) => commitRange && { head: commitRange.git.head, file };
  if (step.kind === 'delete') return { key: step.remote.key, uncommitted: toUncommitted(null) };
  const { local } = step;
  const { key } = local;
  const isUpdate = step.kind === 'update';
  // A merged step includes the server's changes, but only the file's own content may become its base.
  const { value } = isUpdate && step.isMerged ? normalizeLike(files.get(key) ?? local, local.value) : local;
  const base = isUpdate ? jsonText(step.base) : undefined;
  const edited = jsonText(value);
  return { key, base, edited, mappedName: mappedNameOf(local), uncommitted: toUncommitted(edited) };
}

/** After a run that had nothing to send, records the configs that match their files, unless the record is up to date. */
export function recordUnchanged(comparison: Comparison, out: Output): void {
  const { plan, files, linkedFiles, pulledVersions } = comparison;
  if (!pulledVersions) return;
  const isRecordedAsIdentical = (remote: StoredConfig): boolean =>
    pulledVersions.isCurrent(remote) &&
    !pulledVersions.isNewFile(remote.key) &&
    pulledVersions.savedBaseOf(remote.key) === undefined &&
    pulledVersions.mappedNameOf(remote.key) === mappedNameOf(files.get(remote.key));
  const hasForgottenKeys = linkedFiles.some(({ state }) => state === 'removed');
  if (hasForgottenKeys || !plan.unchangedConfigs.every(isRecordedAsIdentical))
    recordApplied(comparison, [], { items: [] }, out);
}

/** Records the new versions. Also writes merged server changes to the files, or the next run would revert them. */
export function recordApplied(comparison: Comparison, steps: readonly Step[], changeset: Changeset, out: Output): void {
  const { directory, plan, files, pulledVersions, workingCopy, git } = comparison;
  const save = () => void tryWrite(out, 'Could not record the versions for the next run', () => workingCopy?.save());
  if (!pulledVersions) {
    const edits = steps.map((step) => toSentEdit(comparison, step));
    workingCopy?.recordPublished(edits, changeset.items);
    return save();
  }
  for (const remote of plan.unchangedConfigs) pulledVersions.recordMatch(remote, files.get(remote.key));
  const versions = new Map(changeset.items.map(({ key, version }) => [key, version]));
  for (const [key, version] of versions) pulledVersions.recordSync(key, { version, commit: git?.head, isOwn: true });
  const unknownVersion = 0;
  for (const step of steps) {
    if (step.kind === 'delete') {
      pulledVersions.recordDeletion(step.remote.key, versions.get(step.remote.key) ?? unknownVersion);
      continue;
    }
    const { key, value: content, path } = step.local;
    const { fileContent, base } = withoutTemporaryValues(plan, step);
    const hasTemporaryValues = !isSameJsonValue(base, content);
    if (hasTemporaryValues) out.message(describeTemporaryValues(key));
    const includesServerChanges = step.kind === 'update' && (step.isMerged || plan.permanentWithLocalEdits.has(key));
    if (includesServerChanges && !isSameJsonValue(fileContent, files.get(key)?.value ?? null)) {
      const failure = `Could not merge the server's changes to ${key} into ${path}`;
      // A file that could not be updated keeps its old base.
      if (!tryWrite(out, failure, () => updateFile(directory, step.local, fileContent))) continue;
      out.message(`Merged the server's changes to ${key} into ${path}.`);
    }
    pulledVersions.record({ key, version: versions.get(key) ?? unknownVersion, content }, step.local, base);
  }
  save();
}

/** Returns a step's file content and next merge base. Both omit the server's temporary values, which will expire. */
function withoutTemporaryValues(
  { permanentWithLocalEdits }: Plan,
  step: Exclude<Step, { kind: 'delete' }>,
): { readonly fileContent: JsonValue; readonly base: JsonValue } {
  const { key, value } = step.local;
  // Only configs with temporary values have an entry.
  const fileContent = permanentWithLocalEdits.get(key);
  if (fileContent === undefined || step.kind === 'create') return { fileContent: value, base: value };
  const { content, permanentContent = content } = step.remote;
  // The new base is the server's permanent content plus the edits that were just sent.
  return { fileContent, base: overlayEdits({ from: content, to: value }, permanentContent) };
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

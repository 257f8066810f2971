// Keeps the directory and its record of pulled versions in step with what `cg apply` sends to the server.
import type { Output } from '../command-line/output';
import type { StoredConfig } from '../configs/stored-config';
import { FormatError } from '../files/file-format';
import type { Comparison } from './compare-directory';
import { mappedNameOf } from './file-mappings';
import type { Step } from './plan';
import type { Changeset } from './send-changeset';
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
export function recordApplied(
  { directory, plan, files, pulledVersions }: Comparison,
  steps: readonly Step[],
  changeset: Changeset,
  out: Output,
): void {
  if (!pulledVersions) return;
  const isRecorded = (stored: StoredConfig): boolean =>
    pulledVersions.isCurrent(stored) && pulledVersions.mappedNameOf(stored.key) === mappedNameOf(files.get(stored.key));
  if (steps.length === 0 && plan.unchangedConfigs.every(isRecorded)) return;
  for (const stored of plan.unchangedConfigs) pulledVersions.record(stored, files.get(stored.key));
  const versions = new Map(changeset.items.map(({ key, version }) => [key, version]));
  for (const step of steps) {
    if (step.kind === 'delete') {
      pulledVersions.forget(step.stored.key);
      continue;
    }
    const { key, value: content, path } = step.local;
    const isWritten = tryWrite(out, `Could not merge the server's changes to ${key} into ${path}`, () => {
      if (step.kind !== 'update' || !step.isMerged) return;
      updateFile(directory, step.local, content);
      out.message(`Merged the server's changes to ${key} into ${path}.`);
    });
    if (isWritten) pulledVersions.record({ key, version: versions.get(key) ?? 0, content }, step.local);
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

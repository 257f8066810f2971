// Writes the result of `cg pull`. A file without local edits is overwritten, and an edited file gets the server's changes
// merged in. `pulledVersions` then records the version that each file (`local`) shares with its config (`remote`).
// A config with temporary values is written without them (`permanentContent`), or the file would keep them after the expiry.
import { type JsonValue, formatCount } from '@config-guardian/values';
import { abortCommand } from '../../../terminal/command-error';
import type { ExpandOptions } from '../../shared/expand-options';
import type { Output } from '../../shared/output';
import { ownerOf } from '../../shared/linked-configs';
import type { StoredConfig } from '../../shared/stored-config';
import { FormatError } from '../../../files/file-format';
import { makeFolder } from '../../../files/make-folder';
import { backUpFile } from '../directory/backups';
import type { Comparison } from '../comparison/compare-directory';
import type { LinkedFile } from '../comparison/linked-files';
import type { FileMapping } from '../directory/file-mappings';
import type { DirectoryFiles } from '../directory/local-configs';
import { type Step, deletedKeys } from '../plan/plan';
import type { SchemasFile } from '../directory/schemas-file';
import { describeTemporaryValues, lacksOnlyTemporaryValues } from '../comparison/temporary-changes';
import { createFile, removeFile, updateFile } from './write-files';

export interface PullOptions extends ExpandOptions {
  readonly format?: 'json' | 'yaml';
  readonly force?: boolean;
  readonly asOf?: string;
}

export class PullWriter {
  writtenCount = 0;
  /** A file that cannot be written is skipped without affecting the others. */
  readonly errorsByKey = new Map<string, string>();

  constructor(
    private readonly out: Output,
    private readonly comparison: Comparison,
    private readonly unreadable: Pick<DirectoryFiles, 'invalidFiles' | 'missingFiles'>,
    private readonly options: PullOptions,
  ) {}

  writeConfigs(): void {
    const { directory, plan, files, serverConfigs, linkedFiles, pulledVersions } = this.comparison;
    makeFolder(directory, { inheritsOwner: true });
    for (const key of this.#keysToOverwrite()) {
      const remote = serverConfigs.get(key);
      if (remote && lacksOnlyTemporaryValues(this.comparison, key)) this.#recordPermanent(remote, files.get(key));
      else this.#tryWrite(key, () => this.#overwrite(key));
    }
    for (const step of plan.steps) if (step.kind === 'update') this.#mergeIntoEditedFile(step);
    for (const remote of plan.unchangedConfigs) pulledVersions?.recordMatch(remote, files.get(remote.key));
    for (const linkedFile of linkedFiles) this.#removeLinkedFile(linkedFile);
  }

  saveState(schemas: SchemasFile, serverSchemaNames: ReadonlyMap<string, string>): void {
    const { pulledVersions } = this.comparison;
    try {
      schemas.save();
      for (const [key, name] of serverSchemaNames) pulledVersions?.schemaNames.set(key, name);
      pulledVersions?.save();
    } catch (error) {
      this.#abort(error);
    }
  }

  /** Returns the keys that changed only on the server, and with --force also conflicts and removed files. */
  #keysToOverwrite(): readonly string[] {
    const { plan, files, serverConfigs } = this.comparison;
    const keysNeedingForce = new Set([...plan.conflicts.map(({ key }) => key), ...deletedKeys(plan.steps)]);
    const newKeys = [...serverConfigs.keys()].filter((key) => !files.has(key) && !keysNeedingForce.has(key));
    return [...plan.outdatedKeys, ...newKeys, ...(this.options.force ? keysNeedingForce : [])];
  }

  /** Creates, updates or removes the key's file, so that it matches the server. */
  #overwrite(key: string): void {
    const { directory, plan, files, serverConfigs, pulledVersions } = this.comparison;
    const { force, format, asOf } = this.options;
    const hasKey = (item: { readonly key: string }): boolean => item.key === key;
    const local = files.get(key);
    const invalidFile = this.unreadable.invalidFiles.find(hasKey);
    const remote = serverConfigs.get(key);
    // The server lacks a removed file's comments. After a restore from a backup, it may also lack the pulled values.
    const isOnlyCopy = !remote || plan.conflicts.some(hasKey) || (!asOf && pulledVersions?.isAheadOf(remote));
    const fileToBackUp = invalidFile ?? (isOnlyCopy ? local : undefined);
    if (fileToBackUp)
      this.out.message(`Saved a copy of ${fileToBackUp.path} as ${backUpFile(directory, fileToBackUp.path)}`);
    // The overwritten file no longer has the edits that were sent in change requests.
    if (force) pulledVersions?.forgetRequested(key);

    if (remote) {
      const content = this.#fileContentOf(remote);
      const knownFile = local ?? invalidFile ?? this.unreadable.missingFiles.find(hasKey);
      if (knownFile) updateFile(directory, knownFile, content);
      const file = knownFile ?? createFile(directory, { ...remote, content }, format, this.out);
      return this.#recordPermanent(remote, file);
    }
    if (local) {
      removeFile(directory, local);
      const reason = asOf === undefined ? 'was deleted on the server' : 'did not exist at that time';
      this.out.message(`Removed ${local.path}: ${key} ${reason}.`);
    }
    pulledVersions?.recordPulledDeletion(key);
  }

  /** A linked config gets no file. One with edits stays, unless --force discards them. */
  #removeLinkedFile({ key, source, local, state }: LinkedFile): void {
    const { directory, pulledVersions } = this.comparison;
    const owner = ownerOf(source);
    if (!local) return this.out.message(`${key} is linked to ${owner}, so it gets no file.`);
    if (state === 'edited' && !this.options.force) {
      const advice = `Make the change there. To remove ${local.path} and keep a copy, add --force.`;
      this.errorsByKey.set(key, `It is linked to ${owner}, but its file differs. ${advice}`);
      return;
    }
    this.#tryWrite(key, () => {
      this.out.message(`Saved a copy of ${local.path} as ${backUpFile(directory, local.path)}`);
      removeFile(directory, local);
      pulledVersions?.forget(key);
      this.out.message(`Removed ${local.path}: ${key} is linked to ${owner}.`);
    });
  }

  /** `isMerged` means that `local.value` has server changes that the file on disk still lacks. */
  #mergeIntoEditedFile({ local, remote, isMerged }: Extract<Step, { kind: 'update' }>): void {
    const { directory, plan, pulledVersions } = this.comparison;
    const { key } = remote;
    const hasTemporaryValues = plan.permanentWithLocalEdits.has(key);
    const lacksServerChanges = hasTemporaryValues ? !lacksOnlyTemporaryValues(this.comparison, key) : isMerged;
    const content = hasTemporaryValues ? this.#fileContentOf(remote) : local.value;
    if (lacksServerChanges) this.#tryWrite(key, () => updateFile(directory, local, content));
    if (this.errorsByKey.has(key)) return;
    if (hasTemporaryValues) this.#recordPermanent(remote, local);
    else pulledVersions?.record(remote, local);
  }

  /** Returns the config's permanent content, including local edits if the plan has merged any into it. */
  #fileContentOf({ key, content, permanentContent = content }: StoredConfig): JsonValue {
    const withLocalEdits = this.comparison.plan.permanentWithLocalEdits.get(key);
    return withLocalEdits === undefined ? permanentContent : withLocalEdits;
  }

  /** Records the config without its temporary values as the file's merge base. */
  #recordPermanent(remote: StoredConfig, file: FileMapping | undefined): void {
    this.comparison.pulledVersions?.record(remote, file, remote.permanentContent);
    if (remote.permanentContent !== undefined) this.out.message(describeTemporaryValues(remote.key));
  }

  #tryWrite(key: string, write: () => void): void {
    try {
      write();
      this.writtenCount += 1;
    } catch (error) {
      const reason = describeFileError(error);
      if (reason === undefined) this.#abort(error);
      this.errorsByKey.set(key, reason);
    }
  }

  /** Fails when no more files can be written. The files so far are complete, and the next pull continues from there. */
  #abort(error: unknown): never {
    const { directory, pulledVersions, targetFlags } = this.comparison;
    const isSystemError = (error as NodeJS.ErrnoException).code !== undefined;
    if (!isSystemError) throw error;
    try {
      pulledVersions?.save();
    } catch {
      // The disk may be too full even for this. That is harmless: the next pull finds that the files match the server.
    }
    return abortCommand('failed', [
      (error as Error).message,
      `Wrote ${formatCount(this.writtenCount, 'file')} before the error. The others are unchanged. To continue, run: cg pull ` +
        `${directory}${targetFlags}`,
    ]);
  }
}

const perFileErrors: Readonly<Record<string, string>> = {
  ENAMETOOLONG: 'Its file name is too long for this file system. Use cg get, set or edit instead.',
  EISDIR: 'A directory with its file name exists.',
  EACCES: 'Its file or its directory is not writable.',
  EPERM: 'Its file is not writable.',
};

/** Returns why one file could not be written, or undefined for errors that affect all files, such as a full disk. */
const describeFileError = (error: unknown): string | undefined =>
  error instanceof FormatError ? error.message : perFileErrors[(error as NodeJS.ErrnoException).code ?? ''];

import { type JsonValue, formatCount } from '@config-guardian/values';
import { abortCommand } from '../../terminal/command-error';
import type { Output } from '../shared/output';
import type { StoredConfig } from '../shared/stored-config';
import { FormatError } from '../../files/file-format';
import { makeFolder } from '../../files/make-folder';
import { backUpFile } from './backups';
import type { Comparison } from './compare-directory';
import type { FileMapping } from './file-mappings';
import type { DirectoryFiles } from './local-configs';
import { type Step, deletedKeys } from './plan';
import type { SchemasFile } from './schemas-file';
import { describeTemporaryValues, lacksOnlyTemporaryValues } from './temporary-changes';
import { createFile, removeFile, updateFile } from './write-files';

export interface PullOptions {
  readonly format?: 'json' | 'yaml';
  readonly force?: boolean;
  readonly asOf?: string;
}

/** Writes the server's changes to the directory, and records the versions that the files are then based on. */
export class PullWriter {
  writtenCount = 0;
  /** A file that cannot be written is skipped without affecting the others. */
  readonly errorsByKey = new Map<string, string>();

  constructor(
    private readonly out: Output,
    private readonly comparison: Comparison,
    private readonly files: DirectoryFiles,
    private readonly options: PullOptions,
  ) {}

  writeConfigs(): void {
    const { directory, plan, files, serverConfigs, pulledVersions } = this.comparison;
    makeFolder(directory);
    for (const key of this.#keysToOverwrite()) {
      const stored = serverConfigs.get(key);
      if (stored && lacksOnlyTemporaryValues(this.comparison, key)) this.#recordPermanent(stored, files.get(key));
      else this.#tryWrite(key, () => this.#overwrite(key));
    }
    for (const step of plan.steps) if (step.kind === 'update') this.#mergeIntoEditedFile(step);
    for (const stored of plan.unchangedConfigs) pulledVersions?.recordMatch(stored, files.get(stored.key));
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
    const invalidFile = this.files.invalidFiles.find(hasKey);
    const fileToBackUp = invalidFile ?? (plan.conflicts.some(hasKey) ? local : undefined);
    if (fileToBackUp)
      this.out.message(`Saved a copy of ${fileToBackUp.path} as ${backUpFile(directory, fileToBackUp.path)}`);
    if (force) pulledVersions?.forgetRequested(key);

    const stored = serverConfigs.get(key);
    if (stored) {
      const content = this.#fileContentOf(stored);
      const knownFile = local ?? invalidFile ?? this.files.missingFiles.find(hasKey);
      if (knownFile) updateFile(directory, knownFile, content);
      const file = knownFile ?? createFile(directory, { ...stored, content }, format, this.out);
      return this.#recordPermanent(stored, file);
    }
    if (local) {
      removeFile(directory, local);
      const reason = asOf === undefined ? 'was deleted on the server' : 'did not exist at that time';
      this.out.message(`Removed ${local.path}: ${key} ${reason}.`);
    }
    pulledVersions?.recordPulledDeletion(key);
  }

  #mergeIntoEditedFile({ local, stored, isMerged }: Extract<Step, { kind: 'update' }>): void {
    const { directory, plan, pulledVersions } = this.comparison;
    const { key } = stored;
    const hasTemporaryValues = plan.permanentFiles.has(key);
    const content = hasTemporaryValues ? this.#fileContentOf(stored) : local.value;
    const isUpToDate = hasTemporaryValues ? lacksOnlyTemporaryValues(this.comparison, key) : !isMerged;
    if (!isUpToDate) this.#tryWrite(key, () => updateFile(directory, local, content));
    if (this.errorsByKey.has(key)) return;
    if (hasTemporaryValues) this.#recordPermanent(stored, local);
    else pulledVersions?.record(stored, local);
  }

  /** Leaves out temporary values, because a file would keep them after they expire. */
  #fileContentOf({ key, content, permanentContent = content }: StoredConfig): JsonValue {
    const merged = this.comparison.plan.permanentFiles.get(key);
    return merged === undefined ? permanentContent : merged;
  }

  /** Records the config without its temporary values as the file's merge base. */
  #recordPermanent(stored: StoredConfig, file: FileMapping | undefined): void {
    this.comparison.pulledVersions?.record(stored, file, stored.permanentContent);
    if (stored.permanentContent !== undefined) this.out.message(describeTemporaryValues(stored.key));
  }

  #tryWrite(key: string, write: () => void): void {
    try {
      write();
      this.writtenCount += 1;
    } catch (error) {
      this.errorsByKey.set(key, describeFileError(error) ?? this.#abort(error));
    }
  }

  /** Fails when no more files can be written. The files so far are complete, and the next pull continues from there. */
  #abort(error: unknown): never {
    const { directory, pulledVersions, targetFlags } = this.comparison;
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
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

/** Errors that only affect one file, so the pull can continue. */
const perFileErrors: Readonly<Record<string, string>> = {
  ENAMETOOLONG: 'Its file name is too long for this file system. Use cg get, set or edit instead.',
  EISDIR: 'A directory with its file name exists.',
  EACCES: 'Its file is not writable.',
  EPERM: 'Its file is not writable.',
};

/** Returns why one file could not be written, or undefined for errors that affect all files, such as a full disk. */
const describeFileError = (error: unknown): string | undefined =>
  error instanceof FormatError ? error.message : perFileErrors[(error as NodeJS.ErrnoException).code ?? ''];

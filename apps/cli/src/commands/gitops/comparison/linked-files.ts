// A linked config belongs to its owner, so it is no part of a directory: `cg pull` writes no file for it, `cg apply` never
// sends or prunes it, and the owner's changes are not drift. A file that is left from before the link is harmless, but
// an edit of it cannot be applied, which fails the command.
import { isSameJsonValue } from '@config-guardian/values';
import { type ConfigSource, ownerOf } from '../../shared/linked-configs';
import type { StoredConfig } from '../../shared/stored-config';
import { type LocalConfig, normalizeLike } from '../directory/local-configs';
import { type MergeBase, BaseGoneError } from '../plan/plan';
import { type Finding, createRisk } from '../../shared/risky-changes';

export interface LinkedFile {
  readonly key: string;
  readonly source: ConfigSource;
  readonly remote: StoredConfig;
  readonly local: LocalConfig | undefined;
  /** `edited` means that the file asks for a value that the config does not have. */
  readonly state: 'absent' | 'removed' | 'left-over' | 'edited';
}

interface Directory {
  readonly files: ReadonlyMap<string, LocalConfig>;
  readonly mergeBase: MergeBase;
  /** Whether the user named the keys on the command line, and so expects their files to be applied. */
  readonly hasExplicitKeys: boolean;
}

/** Returns an entry for each of the configs that is linked. */
export async function findLinkedFiles(
  configs: readonly StoredConfig[],
  { files, mergeBase, hasExplicitKeys }: Directory,
): Promise<readonly LinkedFile[]> {
  const baseKeys = new Set(mergeBase.keys);
  const stateOf = async (remote: StoredConfig, local: LocalConfig | undefined): Promise<LinkedFile['state']> => {
    if (!local) return baseKeys.has(remote.key) ? 'removed' : 'absent';
    if (isSameJsonValue(local.value, remote.content)) return 'left-over';
    return hasExplicitKeys || (await isEdited(local, remote, mergeBase)) ? 'edited' : 'left-over';
  };
  const linkedFiles: LinkedFile[] = [];
  for (const remote of configs) {
    const { key, source } = remote;
    if (!source) continue;
    const file = files.get(key);
    const local = file && normalizeLike(file, remote.content);
    linkedFiles.push({ key, source, remote, local, state: await stateOf(remote, local) });
  }
  return linkedFiles;
}

/** A file whose base is unknown may have been edited. */
async function isEdited(local: LocalConfig, remote: StoredConfig, mergeBase: MergeBase): Promise<boolean> {
  try {
    const base = await mergeBase.contentOf(local.key, local, remote);
    return base === undefined || !isSameJsonValue(base, normalizeLike(local, base).value);
  } catch (error) {
    if (error instanceof BaseGoneError) return true;
    throw error;
  }
}

export const withEdits = (linkedFiles: readonly LinkedFile[]): readonly LinkedFile[] =>
  linkedFiles.filter(({ state }) => state === 'edited');

export const findLinkedEdits = (linkedFiles: readonly LinkedFile[]): readonly Finding[] =>
  withEdits(linkedFiles).map(({ key, source, local }) =>
    createRisk(
      'file-skipped',
      `Skipped ${key}: it is linked to ${ownerOf(source)}, so ${local?.path} cannot be applied.`,
      'Make the change there, and remove the file.',
    ),
  );

/** Explains why `cg apply` and `cg diff` skip a file without edits, or its removal. */
export function describeLinkedFiles(linkedFiles: readonly LinkedFile[], targetFlags: string): readonly string[] {
  return linkedFiles.flatMap(({ key, source, local, state }) => {
    const skipped = `Skipped ${key}: it is linked to ${ownerOf(source)}`;
    if (state === 'removed')
      return `${skipped}, and stays without its file. To delete it, run: cg link remove ${key}${targetFlags}`;
    return local && state !== 'edited' ? `${skipped}, so ${local.path} has no effect. Remove the file.` : [];
  });
}

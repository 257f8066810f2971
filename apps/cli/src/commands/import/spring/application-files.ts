// The input may be the source of an application instead of a config repository. Most files there are no configuration.
import { existsSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { ImportNote } from '../import-result';

export interface ListedFile {
  /** Relative to the root, with forward slashes. */
  readonly path: string;
}

/** The root of a class path, in the source or the output of Maven and Gradle, or in an unpacked jar. */
const classPathPattern = /\/(?:src\/[^/]+\/resources|target\/classes|build\/resources\/[^/]+|BOOT-INF\/classes)$/;

export const isClassPath = (root: string): boolean => classPathPattern.test(root.replaceAll(sep, '/'));

/** Matches the files that Spring Boot loads from the class path by default. */
const bootFilePattern = /^(?:config\/)?application(?:-[^/]+)?\.(?:ya?ml|properties)$/;
const sourceFolderPattern = /^(?:src|target|build)\//;

/** Returns the reason if the file belongs to an application, and not to its configuration. */
function findReasonToSkip(root: string, path: string): string | undefined {
  if (isClassPath(root))
    return bootFilePattern.test(path)
      ? undefined
      : 'Spring Boot loads no properties from it, so it stays in the application.';
  return sourceFolderPattern.test(path) && existsSync(join(root, 'src', 'main'))
    ? 'It is the source or the build of an application. To import its properties, pass src/main/resources.'
    : undefined;
}

/** Omits the application's own files, unless a search path names their folder. One note covers a whole folder. */
export function omitApplicationFiles<File extends ListedFile>(
  root: string,
  files: readonly File[],
  isSearched: (path: string) => boolean,
  notes: ImportNote[],
): readonly File[] {
  const reasons = new Map(files.map(({ path }) => [path, isSearched(path) ? undefined : findReasonToSkip(root, path)]));
  const kept = files.filter(({ path }) => reasons.get(path) === undefined);
  const messageBySubject = new Map<string, string>();
  for (const [path, reason] of reasons)
    if (reason !== undefined) messageBySubject.set(findOmittedFolder(path, kept) ?? path, reason);
  for (const [subject, message] of messageBySubject) notes.push({ kind: 'skipped', subject, message });
  return kept;
}

/** Returns the outermost folder of the path from which no file is imported. */
function findOmittedFolder(path: string, kept: readonly ListedFile[]): string | undefined {
  const folders = Array.from(path.matchAll(/\//g), ({ index }) => path.slice(0, index + 1));
  return folders.find((folder) => !kept.some((file) => file.path.startsWith(folder)));
}

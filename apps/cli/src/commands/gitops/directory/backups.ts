import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { copyOwner } from '../../../files/file-owner';
import { makeFolder } from '../../../files/make-folder';
import { replaceFile } from '../../../files/replace-file';

/** The git-ignored directory where `cg pull` keeps copies of the files that the server could not recreate. */
export const backupDirectory = (directory: string): string => join(directory, '.cg', 'replaced');

/** Backs up a file without overwriting earlier backups, and returns the path of the copy. */
export function backUpFile(directory: string, path: string): string {
  const folder = backupDirectory(directory);
  makeFolder(folder, { inheritsOwner: true });
  for (let copyNumber = 1; ; copyNumber += 1) {
    // A long name is shortened, so that it stays within the file system's limit with its number.
    const copy = join(folder, copyNumber === 1 ? basename(path) : `${basename(path).slice(0, 240)}.${copyNumber}`);
    if (existsSync(copy)) continue;
    replaceFile(copy, readFileSync(path), statSync(path).mode & 0o777);
    copyOwner(path, copy);
    return copy;
  }
}

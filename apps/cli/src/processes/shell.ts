import { accessSync, constants } from 'node:fs';

const systemShell = '/bin/sh';
/** The portable build brings dash, for containers without a shell. */
const portableShell = '/cg/sh';

/** The shell for commands and scripts. It may not exist, in which case starting it fails. */
export const findShell = (): string => [systemShell, portableShell].find(isExecutable) ?? systemShell;

/** The shell that acts as PID 1. The system's shell comes second, because it may be bash, which can lose signals. */
export const findInitShell = (): string | undefined => [portableShell, systemShell].find(isExecutable);

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

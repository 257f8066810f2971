import { homedir } from 'node:os';

/** Returns undefined if HOME is not set and the user is not in /etc/passwd, as in a container with an arbitrary UID. */
export function findHomeFolder(): string | undefined {
  try {
    return homedir();
  } catch {
    return undefined;
  }
}

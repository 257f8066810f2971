import { handlesSignal, isShell, type ProcessEntry } from './process-table';

export function withDescendants(
  table: readonly ProcessEntry[],
  isRoot: (entry: ProcessEntry) => boolean,
): readonly ProcessEntry[] {
  const entries = new Set(table.filter(isRoot));
  // The loop also visits the entries that it adds.
  for (const { pid } of entries) for (const entry of table) if (entry.parent === pid) entries.add(entry);
  return [...entries];
}

/**
 * npm only appears to handle signals: it would open its debugger on SIGUSR1, and it passes a stop signal on to its
 * child, which would then get two.
 */
const isNpm = ({ name }: ProcessEntry): boolean => /^npm\b/.test(name);

/**
 * Returns the topmost members that handle the signal. A signal such as SIGHUP is meant for the service's main process:
 * it would kill the start script above that process, and often the workers below it.
 */
export const findTopmostHandlers = (
  members: readonly ProcessEntry[],
  signal: NodeJS.Signals,
): readonly ProcessEntry[] => findTopmost(members, (member) => !isNpm(member) && handlesSignal(member.pid, signal));

/**
 * Returns the processes that lead a graceful shutdown, such as the master of a worker pool. A shell is never one,
 * because it does not run its trap while it waits for a command.
 */
export const findStopHandlers = (members: readonly ProcessEntry[], signal: NodeJS.Signals): readonly ProcessEntry[] =>
  findTopmost(members, (member) => !isNpm(member) && handlesSignal(member.pid, signal) && !isShell(member.pid));

/** Returns the scripts and other launchers above the handlers, except npm. */
export function findLaunchers(
  members: readonly ProcessEntry[],
  handlers: readonly ProcessEntry[],
): readonly ProcessEntry[] {
  const lineage = new Set(handlers);
  // The loop also visits the entries that it adds.
  for (const { parent } of lineage) for (const member of members) if (member.pid === parent) lineage.add(member);
  return members.filter((member) => lineage.has(member) && !handlers.includes(member) && !isNpm(member));
}

function findTopmost(
  members: readonly ProcessEntry[],
  isMatch: (member: ProcessEntry) => boolean,
): readonly ProcessEntry[] {
  const matches = members.filter(isMatch);
  const descendants = withDescendants(members, ({ parent }) => matches.some(({ pid }) => pid === parent));
  return matches.filter((match) => !descendants.includes(match));
}

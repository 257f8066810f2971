// Turns a comparison into the diff that `cg diff` and `cg apply` print.
import type { Change, JsonValue } from '@config-guardian/values';
import { hangingIndent } from '../../../terminal/terminal-text';
import { type ConfigSource, ownerOf } from '../../shared/linked-configs';
import { isShownAsPlainData } from '../../shared/stored-config';
import { changesBetween, describeChanges } from '../../shared/describe-changes';
import type { Comparison } from './compare-directory';
import { type Plan, deletedKeys } from '../plan/plan';
import { withEdits } from './linked-files';
import { lacksOnlyTemporaryValues } from './temporary-changes';

export interface Difference {
  readonly key: string;
  /** `newer` means that only the server has changed, so the file is outdated. */
  readonly state: 'new' | 'changed' | 'deleted' | 'newer' | 'conflict';
  /** The diff from the server to the file, or from the file to the server for `newer`. */
  readonly changes: readonly Change[];
  /** Set for `newer` if all changes are temporary, so that `cg pull` leaves the file as it is. */
  readonly isTemporary?: true;
  /** Set if services receive this config's `$template` fields unresolved, so they are not shown as templates. */
  readonly isPlainData?: true;
  /** Set in a dry run for a new config whose schema does not exist yet. */
  readonly isUnvalidated?: true;
  /** Set for a `conflict` if the config is linked, so that its file cannot be applied. */
  readonly source?: ConfigSource;
}

const diffMarkers = { new: '+', changed: '~', deleted: '-', newer: '<', conflict: '!' } as const;
const stateLabels: Readonly<Record<Difference['state'], string>> = {
  new: '',
  changed: '',
  deleted: '  (file removed)',
  newer: '  (changed on the server; run cg pull)',
  conflict: '  (changed on both sides, or never pulled)',
};

export function listDifferences(
  { plan, files, serverConfigs }: Comparison,
  shown: Pick<Plan, 'steps' | 'outdatedKeys' | 'conflicts'>,
  temporaryDeletions?: ReadonlySet<string>,
): readonly Difference[] {
  const toDifference = (key: string, state: Difference['state'], local = files.get(key)): Difference => {
    const remote = serverConfigs.get(key);
    const changes =
      state === 'newer' ? diffValues(local?.value, remote?.content) : diffValues(remote?.content, local?.value);
    return { key, state, ...(isShownAsPlainData(remote) && { isPlainData: true }), changes };
  };
  const localChanges = shown.steps.map((step) => {
    if (step.kind === 'delete') return toDifference(step.remote.key, 'deleted');
    return toDifference(step.local.key, step.kind === 'create' ? 'new' : 'changed', step.local);
  });
  const serverChanges = shown.outdatedKeys.map((key): Difference => {
    const isTemporary = lacksOnlyTemporaryValues({ plan, files }, key) || temporaryDeletions?.has(key);
    return { ...toDifference(key, 'newer'), ...(isTemporary && { isTemporary }) };
  });
  const conflicts = shown.conflicts.map(({ key }) => toDifference(key, 'conflict'));
  return [...localChanges, ...serverChanges, ...conflicts].sort((a, b) => (a.key < b.key ? -1 : 1));
}

export const listLinkedEdits = ({ linkedFiles }: Comparison): readonly Difference[] =>
  withEdits(linkedFiles).map(({ key, source, remote, local }) => ({
    key,
    state: 'conflict',
    source,
    changes: diffValues(remote.content, local?.value),
  }));

function diffValues(before: JsonValue | undefined, after: JsonValue | undefined): readonly Change[] {
  if (before === undefined) return [{ pointer: '', kind: 'added', after }];
  if (after === undefined) return [{ pointer: '', kind: 'removed', before }];
  return changesBetween(before, after);
}

export const describeDifferences = (differences: readonly Difference[]): readonly string[] =>
  differences.flatMap((difference) => {
    const { key, state, changes, isPlainData } = difference;
    const heading = `${diffMarkers[state]} ${key}${labelOf(difference)}`;
    return hangingIndent([heading, ...describeChanges(changes, { key, isPlainData })], 4);
  });

function labelOf({ state, source, isTemporary, isUnvalidated }: Difference): string {
  if (source) return `  (linked to ${ownerOf(source)})`;
  if (isTemporary) return '  (temporary change on the server)';
  return isUnvalidated ? '  (new, not validated)' : stateLabels[state];
}

/** Names everything on the server that will still differ from the files after `cg apply`. */
export function describeDrift({ plan, files, serverConfigs, commitRange }: Comparison): readonly string[] {
  const describe = (key: string, heading: string, content: JsonValue): readonly string[] => {
    const changes = diffValues(files.get(key)?.value, content);
    return hangingIndent(
      [heading, ...describeChanges(changes, { key, isPlainData: isShownAsPlainData(serverConfigs.get(key)) })],
      4,
    );
  };
  const lines = plan.outdatedKeys.flatMap((key) => {
    const remote = serverConfigs.get(key);
    const heading = `Skipped ${key}: it was only ${remote ? 'changed' : 'deleted'} on the server.`;
    return remote ? describe(key, heading, remote.content) : heading;
  });
  // Without --base, merged changes are written to the files, and the directory may hold only some of the configs.
  if (!commitRange) return lines;
  for (const { local, isMerged } of plan.steps.filter((step) => step.kind === 'update'))
    if (isMerged) lines.push(...describe(local.key, `${local.key} keeps changes that are not in git:`, local.value));
  const knownKeys = new Set([...files.keys(), ...deletedKeys(plan.steps)]);
  const otherKeys = [...serverConfigs.keys()].filter((key) => !knownKeys.has(key));
  return otherKeys.length === 0 ? lines : [...lines, `Only on the server, without a file: ${otherKeys.join(', ')}.`];
}

import { type JsonValue, mergeDocuments, type Warning } from '@config-guardian/values';
import type { Project } from '../../../api/find-project';
import { formatShortValuePair } from '../../shared/output';
import type { StoredConfig } from '../../shared/stored-config';
import type { Step } from '../plan/plan';
import { mappingsFileName } from '../directory/file-mappings';
import { losesContent, printHints } from '../../change-requests/write-warnings';
import type { PlannedWrite } from '../../change-requests/stages/halted-changes';
import type { Context } from '../../shared/command';

export const toPlannedWrites = (project: Project, steps: readonly Step[]): readonly PlannedWrite[] =>
  steps.flatMap((step) => {
    if (step.kind === 'delete') return [];
    const remote = step.kind === 'update' ? step.remote : undefined;
    const contents = { before: remote?.content, after: step.local.value };
    return { projectId: project.id, key: step.local.key, previousVersion: remote?.version ?? null, contents };
  });

/** Prints the hints, and returns a line for each value that the steps would probably destroy by mistake. */
export function reviewSteps(
  context: Pick<Context, 'out'>,
  steps: readonly Step[],
  warnings: readonly Warning[],
): readonly string[] {
  const templateAdvice = `add template: true to its entry in ${mappingsFileName}.`;
  const updates = steps.filter((step) => step.kind === 'update');
  return [
    ...printHints(context, warnings, { isRisk: losesContent, templateAdvice }),
    ...updates.flatMap(({ local, remote }) => [...describeTemporaryLists(remote, local.value)]),
  ];
}

/** Warns if sending the file overwrites a temporary change in a list. */
function* describeTemporaryLists(remote: StoredConfig, fileContent: JsonValue): Generator<string, void> {
  const { key, content: temporaryContent, permanentContent } = remote;
  if (permanentContent === undefined) return;
  // A three-way merge, with `permanentContent` as the ancestor, finds the paths that both sides changed differently.
  const { conflicts } = mergeDocuments({ base: permanentContent, ours: fileContent, theirs: temporaryContent });
  for (const { pointer, value: localValue, parentValue: serverValue } of conflicts) {
    if (!Array.isArray(localValue) || !Array.isArray(serverValue)) continue;
    const [localText, serverText] = formatShortValuePair(localValue, serverValue);
    yield (
      `Warning: ${pointer === '' ? key : `${key}#${pointer}`} has a temporary change, but lists are not merged. ` +
      `Applying the file replaces ${serverText} with ${localText}.`
    );
  }
}

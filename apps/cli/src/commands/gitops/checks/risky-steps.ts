import { type JsonValue, mergeDocuments } from '@config-guardian/values';
import type { Api } from '../../../api/api';
import type { Project } from '../../../api/find-project';
import { describeReplacedSecrets } from '../../secrets/reference-changes';
import { describeEmptying } from '../../shared/risky-changes';
import { formatShortValuePair } from '../../shared/output';
import type { StoredConfig } from '../../shared/stored-config';
import type { Step } from '../plan/plan';

/** Returns a warning for each value that the steps would probably destroy by mistake. */
export async function describeRisks(api: Api, project: Project, steps: readonly Step[]): Promise<readonly string[]> {
  const warnings: string[] = [];
  for (const { local, remote } of steps.filter((step) => step.kind === 'update'))
    warnings.push(
      ...describeEmptying(remote.key, remote.content, local.value),
      ...describeTemporaryLists(remote, local.value),
      ...(await describeReplacedSecrets(api, project, remote, local.value)),
    );
  return warnings;
}

/** Warns if sending the file overwrites a temporary change in a list. */
function* describeTemporaryLists(remote: StoredConfig, fileContent: JsonValue): Generator<string, void> {
  const { key, content: temporaryContent, permanentContent } = remote;
  if (permanentContent === undefined) return;
  // A three-way merge, with `permanentContent` as the ancestor, finds the paths that both sides changed differently.
  const { conflicts } = mergeDocuments(permanentContent, temporaryContent, fileContent);
  for (const { pointer, value: localValue, parentValue: serverValue } of conflicts) {
    if (!Array.isArray(localValue) || !Array.isArray(serverValue)) continue;
    const [localText, serverText] = formatShortValuePair(localValue, serverValue);
    yield (
      `Warning: ${pointer === '' ? key : `${key}#${pointer}`} has a temporary change, but lists are not merged. ` +
      `Applying the file replaces ${serverText} with ${localText}.`
    );
  }
}

import { type JsonValue, formatConfigPath, maskPasswords, mergeDocuments } from '@config-guardian/values';
import { formatShortValuePair } from '../../shared/output';
import { type Finding, createRisk } from '../../shared/risky-changes';
import type { StoredConfig } from '../../shared/stored-config';
import type { Step } from '../plan/plan';

/** Finds the temporary changes in lists that the files would overwrite. */
export const findTemporaryLists = (steps: readonly Step[]): readonly Finding[] =>
  steps.flatMap((step) => (step.kind === 'update' ? [...findInConfig(step.remote, step.local.value)] : []));

function* findInConfig(remote: StoredConfig, fileContent: JsonValue): Generator<Finding, void> {
  const { key, content: temporaryContent, permanentContent } = remote;
  if (permanentContent === undefined) return;
  // A three-way merge, with `permanentContent` as the ancestor, finds the paths that both sides changed differently.
  const { conflicts } = mergeDocuments({ base: permanentContent, ours: fileContent, theirs: temporaryContent });
  for (const { pointer, value: localValue, parentValue: serverValue } of conflicts) {
    if (!Array.isArray(localValue) || !Array.isArray(serverValue)) continue;
    const [localText, serverText] = formatShortValuePair(
      maskPasswords(localValue, { key, pointer }),
      maskPasswords(serverValue, { key, pointer }),
    );
    yield createRisk(
      'temporary-list-replaced',
      `${formatConfigPath(key, pointer)} has a temporary change, but lists are not merged. ` +
        `Applying the file replaces ${serverText} with ${localText}.`,
    );
  }
}

// A commit that matches a temporary change leaves nothing to send, so the change still expires. Later runs start from a
// newer --base, and never send that commit either.
import { type MaybeJson, jsonText, mergeDocuments, mergeTextContents } from '@config-guardian/values';
import { quoteForShell } from '../../../terminal/shell-quoting';
import type { StoredConfig } from '../../shared/stored-config';
import type { Comparison } from '../comparison/compare-directory';

interface Match {
  /** A JSON Pointer, or the path of some lines in a text. */
  readonly pointer: string;
  /** Undefined for a removal. */
  readonly value: MaybeJson;
  /** Set if only the whole config can be set. */
  readonly isWholeConfig?: true;
}

const endFirstAdvice = 'To keep it, end the temporary change with cg requests expire ID, and apply again.';

/** `prunedKeys` are the temporarily deleted configs that --prune applies to. */
export async function describeTemporaryCommits(
  { commitRange, plan, files, serverConfigs, mergeBase, targetFlags }: Comparison,
  prunedKeys: ReadonlySet<string>,
): Promise<readonly string[]> {
  if (!commitRange) return [];
  const warnings = plan.keysDeletedOnBothSides
    .filter((key) => prunedKeys.has(key))
    .map((key) => `Warning: The deletion of ${key} is temporary on the server, and still expires. ${endFirstAdvice}`);
  for (const [key, file] of files) {
    const remote = serverConfigs.get(key);
    const matches = remote ? findMatches(remote, file.value) : [];
    if (!remote || matches.length === 0) continue;
    // An earlier run has reported the matches that the base already had.
    const base = await mergeBase.contentOf(key, file, remote);
    const reported = new Set(findMatches(remote, base).map(({ pointer }) => pointer));
    for (const match of matches)
      if (!reported.has(match.pointer)) warnings.push(describeMatch(key, match, targetFlags));
  }
  return [...new Set(warnings)];
}

/** Returns the config's temporary values that `content` has too. */
function findMatches(remote: StoredConfig, content: MaybeJson): readonly Match[] {
  if (!remote.isTemporary && remote.permanentContent === undefined) return [];
  const text = mergeTextContents(remote.permanentContent, content, remote.content);
  if (text) return text.agreedPaths.map((pointer) => ({ pointer, value: content, isWholeConfig: true }));
  return mergeDocuments(remote.permanentContent, remote.content, content).ended;
}

function describeMatch(key: string, { pointer, value, isWholeConfig }: Match, targetFlags: string): string {
  const isField = pointer !== '' && !isWholeConfig;
  const path = isField ? `${key}#${pointer}` : key;
  const warning = `Warning: The committed change to ${path} is temporary on the server, and still expires.`;
  if (value === undefined) return `${warning} ${endFirstAdvice}`;
  if (!isField)
    return `${warning} To keep all of its live content, run: cg get ${key} -o json${targetFlags} | cg set ${key} -f -${targetFlags}`;
  return `${warning} To keep it, run: cg set ${quoteForShell(path)} ${quoteForShell(jsonText(value))}${targetFlags}`;
}

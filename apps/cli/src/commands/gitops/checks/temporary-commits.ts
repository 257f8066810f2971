// Finds commits that look applied, but that an expiry will undo. For example, a temporary change raises a limit
// from 10 to 50, and a user commits 50 to keep it. The file equals the server's content, so `cg apply --base COMMIT`
// sends nothing, and the limit still returns to 10. Later runs apply only later commits, so they do not send it either.
import {
  type MaybeJson,
  jsonText,
  type Edit,
  findContainedEdits,
  isSameJsonValue,
  maskPasswords,
} from '@config-guardian/values';
import { quoteForShell } from '../../../terminal/shell-quoting';
import type { StoredConfig } from '../../shared/stored-config';
import type { Comparison } from '../comparison/compare-directory';
import { type Finding, createRisk } from '../../shared/risky-changes';

const rootPointer = '';
const expireFirstAdvice = 'To keep it, end the temporary change with cg requests expire ID, and apply again.';

/**
 * With --prune, `temporarilyDeletedKeys` are the configs that a temporary change has deleted on the server. Without it, `cg apply`
 * does not apply committed deletions at all, so they need no warning, and the caller passes an empty set.
 */
export async function findTemporaryCommits(
  { commitRange, plan, files, serverConfigs, mergeBase, targetFlags }: Comparison,
  temporarilyDeletedKeys: ReadonlySet<string>,
): Promise<readonly Finding[]> {
  const isApplyingCommits = commitRange !== undefined;
  if (!isApplyingCommits) return [];
  const warnings = plan.keysDeletedOnBothSides
    .filter((key) => temporarilyDeletedKeys.has(key))
    .map((key) =>
      createRisk(
        'expiry-kept',
        `The deletion of ${key} is temporary on the server, and still expires.`,
        expireFirstAdvice,
      ),
    );

  for (const [key, file] of files) {
    const serverConfig = serverConfigs.get(key);
    if (!serverConfig) continue;
    const edits = findTemporaryEditsIn(file.value, serverConfig);
    if (edits.length === 0) continue;

    // If the file already had an edit at the --base commit, an earlier run has warned about it.
    const contentAtBaseCommit = await mergeBase.contentOf(key, file, serverConfig);
    const reportedPointers = new Set(
      findTemporaryEditsIn(contentAtBaseCommit, serverConfig).map(({ pointer }) => pointer),
    );
    for (const edit of edits) if (!reportedPointers.has(edit.pointer)) warnings.push(toRisk(key, edit, targetFlags));
  }
  return warnings;
}

/** Returns the edits that temporary changes have made on the server, and that the file has too. */
function findTemporaryEditsIn(fileContent: MaybeJson, serverConfig: StoredConfig): readonly Edit[] {
  // `permanentContent` is undefined both if nothing expires and if an expiry will delete the config.
  const { isTemporary: isDeletedAtExpiry, permanentContent: contentAfterExpiry } = serverConfig;
  const hasTemporaryChange = isDeletedAtExpiry || contentAfterExpiry !== undefined;
  if (!hasTemporaryChange) return [];
  return findContainedEdits(fileContent, { from: contentAfterExpiry, to: serverConfig.content });
}

/**
 * Advises `cg set` where possible, because writing a value again cancels its expiry. It cannot address lines of a multiline string.
 */
function toRisk(key: string, edit: Edit, targetFlags: string): Finding {
  const isField = edit.kind !== 'lines' && edit.pointer !== rootPointer;
  const path = isField ? `${key}#${edit.pointer}` : key;
  const risk = (advice: string): Finding =>
    createRisk('expiry-kept', `The committed change to ${path} is temporary on the server, and still expires.`, advice);
  if (edit.kind === 'removal') return risk(expireFirstAdvice);
  if (edit.kind === 'value' && isField) {
    const isShown = isSameJsonValue(maskPasswords(edit.value, { key, pointer: edit.pointer }), edit.value);
    const argument = isShown ? quoteForShell(jsonText(edit.value)) : 'VALUE';
    return risk(`To keep it, run: cg set ${quoteForShell(path)} ${argument}${targetFlags}`);
  }
  return risk(
    `To keep all of its live content, run: cg get ${key} -o json${targetFlags} | cg set ${key} -f -${targetFlags}`,
  );
}

import { Pick } from '../../properties/pick';
import { contentText, editContent, randomContent } from './random-content';
import type { Step } from './replay-log';
import { anyVersion, schemaFields, ScriptedLog } from './scripted-log';

const projectId = 'p';
const config = { projectId, key: 'k', schemaId: 's', closure: [] };
const writeCount = 6;

function writeVersions(log: ScriptedLog, pick: Pick, firstContent: unknown, schemaIds: readonly string[]): void {
  // With version 2, a temporary change owns the whole config.
  const command = pick.chance(0.95) ? 'changeset.apply@4' : 'changeset.apply@2';
  const contents = [firstContent];
  let temporaryId: string | null = null;
  for (let write = 0; write < writeCount; write++) {
    const isRevert = write > 0 && pick.chance(0.15);
    const edit = isRevert ? { content: pick.of(contents.slice(-3)), paths: [] } : editContent(pick, contents.at(-1));
    const item = {
      operation: 'update',
      ...config,
      schemaId: pick.of(schemaIds),
      namesSchema: true,
      content: contentText(edit.content),
      ...anyVersion,
      ...(pick.chance(0.3) && { writtenPaths: edit.paths }),
      ...(isRevert && temporaryId !== null && pick.chance(0.5) && { releases: temporaryId }),
    };
    const changesetId = `change ${write}`;
    const change = { title: changesetId, note: null, items: [item] };
    const isTemporary = pick.chance(write === 0 ? 0.9 : 0.3);
    if (isTemporary) log.openTemporaryChange(changesetId, change);
    const isUndo = isRevert && !isTemporary && pick.chance(0.3);
    const undo = { reverts: temporaryId, undo: { index: log.index, changesetId: temporaryId, isComplete: true } };
    const changeset = { changesetId, ...change, reverts: null, ...(isTemporary && { request: 'now' }) };
    if (!log.send(command, { ...changeset, ...(isUndo && undo) })) continue;
    contents.push(edit.content);
    if (isTemporary) temporaryId = changesetId;
  }
}

/** These commands are rejected if an expiry needs the secret, the version or the schema. */
function removeWhatExpiriesNeed(log: ScriptedLog, pick: Pick): void {
  const checkedIndex = log.index - pick.below(4);
  const secret = { projectId, name: 'one', expectedVersion: null };
  log.send('secret.put@1', { ...secret, version: 1, sealed: 'a~secret', checkedIndex });
  log.send('secret.delete@1', secret);
  const erasure = { versions: [1 + pick.below(writeCount)], dependencies: [], itemIndexes: [], checkedIndex };
  log.send('config.erase@1', { projectId, key: config.key, ...erasure });
  log.send('schema.update@1', { schemaId: 's', ...schemaFields, ...anyVersion, content: 'true', checkedIndex });
  log.send('schema.delete@3', { schemaId: 's', ...anyVersion });
}

/**
 * Edits one config, permanently and temporarily. Only then does `apply` compare contents: for the size guard, and to
 * find the values that each temporary change still owns.
 */
export function generateContentHistory(seed: number): readonly Step[] {
  const pick = new Pick(seed);
  // At cluster version 4, the size guard does not count lines.
  const log = pick.chance(0.9) ? new ScriptedLog() : new ScriptedLog(4);
  const content = randomContent(pick);
  log.send('config.create@1', { ...config, content: contentText(content) });
  if (pick.chance(0.2)) log.send('safeguards.set@1', { projectId, stages: null, checks: null, sizeGuard: true });
  const changesSchema = pick.chance(0.1);
  if (changesSchema) log.send('schema.create@1', { schemaId: 'other', name: 'other', ...schemaFields });
  writeVersions(log, pick, content, changesSchema ? ['s', 'other'] : ['s']);
  if (changesSchema || pick.chance(0.3)) removeWhatExpiriesNeed(log, pick);
  return log.steps;
}

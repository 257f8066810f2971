import type { Command } from 'commander';
import { applyPatch, jsonText, parseStored, pointerOf } from '@config-guardian/values';
import { parseConfigPath, requireValueAt } from '../../api/config-path';
import { abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import { type ChangeOptions, withChangeOptions } from '../change-requests/change-options';
import { applyOneOrOpenRequest } from '../change-requests/open-request';
import { type Context, defineCommand, withContext } from '../shared/command';
import { changesBetween, describeChanges } from '../shared/describe-changes';
import { yesOption } from '../shared/risky-changes';
import { remindToPromote } from '../shared/sibling-environments';
import { type StoredConfig, configUrlPath, isShownAsPlainData, requireConfig } from '../shared/stored-config';

export const unsetCommand = (): Command =>
  withChangeOptions(
    defineCommand('unset', 'Remove a field or a list entry from a config', [
      "cg unset 'checkout#/legacyMode'",
      '# Take the first host out of a list for an hour',
      "cg unset 'checkout#/hosts/0' --until +1h",
    ]),
  )
    .argument('<key>', "Config key and the path to remove, such as 'checkout#/port'")
    .addOption(yesOption())
    .action(withContext(unsetValue));

async function unsetValue(context: Context, target: string, options: ChangeOptions): Promise<void> {
  const { api, out, targetFlags } = context;
  const { note, emergency, confirm } = options;
  const { key, tokens } = parseConfigPath(target);
  if (tokens.length === 0)
    abortCommand('failed', `Specify a path: '${key}#/PATH'. To delete the config, run: cg delete ${key}${targetFlags}`);
  const project = await context.currentProject();
  const current = await requireConfig(api, project, key);
  requireValueAt(current.content, { key, tokens });
  const removal = [{ op: 'remove', path: pointerOf(tokens) }] as const;
  const { document: content } = applyPatch(parseStored(jsonText(current.content)), removal);
  const expectedVersion = current.version;
  const config = { projectId: project.id, key };
  const item = { ...config, operation: 'update', content, expectedVersion } as const;
  const patch = { ...config, operation: 'patch', patch: removal, expectedVersion } as const;
  const change = { title: `Remove ${target}`, note, item, patch };
  const body = { content, expectedVersion, note, emergency, confirm };
  const updated = await applyOneOrOpenRequest(context, options, change, (query) =>
    api.change<StoredConfig>('PUT', configUrlPath(project, key), body, query),
  );
  if (!updated) return;
  const lines = describeChanges(changesBetween(current.content, content), {
    key,
    isPlainData: isShownAsPlainData(current),
  });
  out.object(updated, hangingIndent([`Updated ${key} to version ${updated.version}.`, ...lines]));
  await remindToPromote(context, project, [key]);
}

import type { Command } from 'commander';
import {
  describeAudience,
  findSecretReferences,
  type Flag,
  flagFormatAdvice,
  flagOf,
  parseFlagPath,
} from '@config-guardian/values';
import { bucketOf, isFlagOn } from '../../../../../libs/client/src/common/flag-rule';
import { requireKey, requireValueAt } from '../../api/config-path';
import { abortCommand } from '../../terminal/command-error';
import { defineCommand, defineGroup, withContext } from '../shared/command';
import { requireConfig } from '../shared/stored-config';

export const flagCommand = (): Command => defineGroup('flag', 'Test feature flags', [checkCommand()]);

const checkCommand = (): Command =>
  defineCommand('check', 'Print whether a published flag is on or off for an ID', [
    'cg flag check flags/new-checkout acme',
    'cg flag check flags/new-checkout ada@example.com -o json',
  ])
    .argument('<path>', "Path of the flag, such as flags/new-checkout or 'flags#/new-checkout'")
    .argument('[id]', 'ID of a user or customer. Without one, only a flag at 100% is on')
    .action(
      withContext(async ({ api, out, currentProject }, pathText: string, idText: string | undefined) => {
        const path =
          parseFlagPath(pathText) ??
          abortCommand('failed', `"${pathText}" is not the path of a flag. Write it as in flags/new-checkout.`);
        const config = await requireConfig(api, await currentProject(), requireKey(path.key));
        const value = requireValueAt(config.content, path);
        if (!findSecretReferences(value).next().done)
          abortCommand('failed', `Cannot check ${path.name}, because it uses a secret, which only services can read.`);
        const flag = flagOf(value);
        const id = idText ?? '';
        const isOn = flag !== undefined && isFlagOn(flag, path.name, id);
        const bucket = id === '' ? null : bucketOf(path.name, id);
        out.message(`${path.name} ${describeFlag(flag)}.`);
        out.object({ path: path.name, id: idText ?? null, isOn, bucket }, isOn ? 'on' : 'off');
      }),
    );

function describeFlag(flag: Flag | undefined): string {
  if (!flag) return `is malformed. ${flagFormatAdvice}`;
  return flag.enabled ? `is on for ${describeAudience(flag)}` : 'is off for everyone';
}

import type { Command } from 'commander';
import { jsonText } from '@config-guardian/values';
import { aCommand, asOfOption, running, wholeNumber } from '../command-line/command';
import { placeFrom, valueIn } from './config-place';
import type { StoredConfig } from './stored-config';
import { pathOf, requireConfig } from './stored-config';

interface Options {
  readonly raw?: true;
  readonly version?: number;
  readonly asOf?: string;
}

export const getCommand = (): Command =>
  aCommand('get', 'Print a config or one of its values', [
    'cg get checkout',
    "cg get 'checkout#/host' --raw",
    'cg get checkout --version 3 -o yaml',
    'cg get checkout --as-of "yesterday 18:00"',
  ])
    .argument('<key>', "Config key, such as checkout, or a path inside it, such as 'checkout#/port'")
    .option('--raw', 'Print compact JSON, or a string without quotes')
    .option('--version <n>', 'Print this version instead of the current one', wholeNumber)
    .addOption(asOfOption().conflicts('version'))
    .action(
      running(async ({ api, out, chosenProject }, target: string, { raw, version, asOf }: Options) => {
        const place = placeFrom(target);
        const project = await chosenProject();
        const path = pathOf(project, place.key);
        const { content } = await (version !== undefined
          ? api.get<StoredConfig>(`${path}/revisions/${version}`)
          : asOf === undefined
            ? requireConfig(api, project, place.key)
            : api.get<StoredConfig>(path, { at: asOf }));
        const value = valueIn(content, place);
        if (raw) out.raw(typeof value === 'string' ? value : jsonText(value));
        else out.value(value);
      }),
    );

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
  aCommand('get', 'print a config, or a value in it')
    .argument('<key>', "a config, such as checkout, or a value in it: 'checkout#/port'")
    .option('--raw', 'in one line as it is stored, and a text without its quotes')
    .option('--version <n>', 'as it was in this version', wholeNumber)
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

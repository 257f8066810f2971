import { type Command, Option } from 'commander';
import { jsonText, textOf } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { defineCommand, asOfOption, withContext, parsePositiveInteger } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { parseConfigPath, requireValueAt } from '../../api/config-path';
import { describeLink } from '../shared/linked-configs';
import { configUrlPath, requireConfig, type StoredConfig } from '../shared/stored-config';

interface Options {
  readonly raw?: true;
  readonly text?: true;
  readonly version?: number;
  readonly asOf?: string;
}

export const getCommand = (): Command =>
  defineCommand('get', 'Print a config or one of its values', [
    'cg get checkout',
    "cg get 'checkout#/host' --raw",
    'cg get nginx.conf --text > nginx.conf',
    'cg get checkout --version 3 -o yaml',
    'cg get checkout --as-of "yesterday 18:00"',
  ])
    .argument('<key>', "Config key, such as checkout, or a path inside it, such as 'checkout#/port'")
    .option('--raw', 'Print compact JSON, or a string without quotes')
    .addOption(
      new Option('--text', 'Print a string or a template byte for byte, without adding a newline').conflicts('raw'),
    )
    .option('--version <n>', 'Print this version instead of the current one', parsePositiveInteger)
    .addOption(asOfOption().conflicts('version'))
    .action(
      withContext(async ({ api, out, currentProject }, target: string, { raw, text, version, asOf }: Options) => {
        const configPath = parseConfigPath(target);
        const project = await currentProject();
        const path = configUrlPath(project, configPath.key);
        const config = await (version !== undefined
          ? api.get<ApiSchemas['RevisionDto']>(`${path}/revisions/${version}`)
          : asOf === undefined
            ? requireConfig(api, project, configPath.key)
            : api.get<StoredConfig>(path, { at: asOf }));
        const value = requireValueAt(config.content, configPath);
        // Scripts often read standard error together with the value.
        if ('source' in config && config.source && process.stderr.isTTY === true)
          out.message(describeLink(config.key, config.source));
        if (text)
          out.exact(
            textOf(value) ?? abortCommand('failed', `${target} is not text. To print it as JSON, omit --text.`),
          );
        else if (raw) out.raw(typeof value === 'string' ? value : jsonText(value));
        else out.value(value);
      }),
    );

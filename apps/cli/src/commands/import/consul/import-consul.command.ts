import { join } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { type ConsulMap, InvalidConsulMap, parseConsulMap } from '@config-guardian/protocols';
import { formatCount, isJsonObject } from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';
import { defineCommand } from '../../shared/command';
import { FormatError } from '../../../files/file-format';
import { yamlFile } from '../../../files/yaml-file';
import { importFolderName } from '../../gitops/plan/proposed-schemas';
import { withStableKeys } from '../config-keys';
import { type ImportOptions, withImporter } from '../define-importer';
import { collectValues, readExport } from '../export-file';
import type { ImportResult } from '../import-result';
import { parseHttpUrl } from '../verification';
import { readIfExists } from '../write-folder';
import { parseConsulExport } from './consul-export';
import { type CutOptions, cutTree, isSelected } from './cut-tree';
import { compareWithConsul, fetchConsulPairs } from './verify-consul';

interface Options extends ImportOptions, CutOptions {}

const settingsName = 'agent.yaml';

export const importConsulCommand = (): Command =>
  withImporter<Options, ImportResult>(
    defineCommand(
      'consul',
      'Convert the output of consul kv export, and write the settings with which cg agent serves it',
      [
        'cg import consul export.json --out configs',
        '# One config for each folder such as config/orders/',
        'consul kv export config/ | cg import consul - --out configs --prefix config/ --depth 2',
        '# After cg apply: compare the project with Consul, with the options of the import',
        'cg import consul export.json --out configs --verify http://127.0.0.1:8500 -p shop',
      ],
    )
      .argument('<file>', 'Output of consul kv export, or - for standard input')
      .option(
        '--depth <number>',
        'Number of leading folders that name a config; 0 puts all values in one',
        parseDepth,
        1,
      )
      .option('--prefix <prefix>', 'Import and verify only the keys that start with this', (text) =>
        text.replace(/^\//, ''),
      )
      .option('--exclude <path>', 'Do not import or verify this key or folder; repeatable', collectValues)
      .option('--keep-text', 'Keep JSON, YAML and properties documents as text, byte for byte')
      .option(
        '--verify <url>',
        'Compare with the running Consul (CONSUL_HTTP_TOKEN), and exit with 1 on any difference',
        parseHttpUrl,
      ),
    {
      async read(_context, file, options, last) {
        const pairs = await readExport(file, parseConsulExport);
        const { map, ...result } = withStableKeys(last.keys, (keys) => cutTree(pairs, options, keys, last.forms));
        return { ...result, extraFiles: { [settingsName]: formatSettings(map) } };
      },
      afterWrite({ out }, _result, options, earlier) {
        const path = join(options.out, importFolderName, settingsName);
        const before = earlier.get(settingsName);
        if (before !== undefined && before !== readIfExists(path)?.toString())
          out.message(`${path} has changed. After cg apply, restart the agents with it.`);
      },
      async verify({ env, out }, url, { contents }, _result, options) {
        // The agent uses the file, which may have been edited since the import.
        const map = await readExport(join(options.out, importFolderName, settingsName), parseSettings);
        const pairs = await fetchConsulPairs(url, options.prefix ?? '', env);
        const lockCount = pairs.filter(({ key, isLock }) => isLock && isSelected(key, options)).length;
        if (lockCount > 0) out.message(`Consul has ${formatCount(lockCount, 'lock')}. Locks stay in Consul.`);
        return compareWithConsul(pairs, contents, map, (key) => isSelected(key, options));
      },
    },
  );

function parseDepth(text: string): number {
  if (!/^\d{1,2}$/.test(text)) throw new InvalidArgumentError('Expected a number from 0 to 99.');
  return Number(text);
}

const formatSettings = (map: ConsulMap): string =>
  '# Serves the imported configs under their Consul keys:\n' +
  '# cg agent --config THIS_FILE --url URL --api-key-file FILE --app NAME --cache-dir DIR\n' +
  yamlText({ consul: '127.0.0.1:8500', consulKeys: map.map((mapping) => ({ ...mapping })) });

function parseSettings(text: string): ConsulMap {
  const settings = yamlFile.read(text);
  try {
    return parseConsulMap((isJsonObject(settings) ? settings['consulKeys'] : null) ?? null);
  } catch (error) {
    if (!(error instanceof InvalidConsulMap)) throw error;
    throw new FormatError(
      `consulKeys: ${error.message}`,
      yamlFile.indexLines(text)(['consulKeys', String(error.position)]),
    );
  }
}

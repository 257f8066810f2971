import type { Command } from 'commander';
import { defineCommand } from '../../shared/command';
import { withStableKeys } from '../config-keys';
import { type ImportOptions, withImporter } from '../define-importer';
import { collectValues, readExport } from '../export-file';
import { parseHttpUrl } from '../verification';
import { type ConfigMapOptions, convertConfigMaps, type ImportedConfigMaps } from './convert-configmaps';
import { type Manifest, parseManifests } from './manifests';
import { compareWithConfigMaps, fetchConfigMaps } from './verify-configmaps';

interface Options extends ImportOptions, ConfigMapOptions {}

const isUrl = (source: string): boolean => source.includes('://');

const readManifests = (file: string, { namespace = 'default' }: Options): Promise<readonly Manifest[]> =>
  readExport(file, (text) => parseManifests(text, namespace));

export const importConfigMapCommand = (): Command =>
  withImporter<Options, ImportedConfigMaps>(
    defineCommand(
      'configmap',
      'Convert Kubernetes ConfigMaps: the variables of each become one config, and files a config each',
      [
        'cg import configmap configmaps.yaml --out configs',
        '# After cg apply: compare the project with a fresh export',
        'kubectl get configmaps -o yaml | cg import configmap configmaps.yaml --out configs --verify - -p shop',
        '# Or with the cluster, through kubectl proxy',
        'cg import configmap configmaps.yaml --out configs --verify http://127.0.0.1:8001 -p shop',
      ],
    )
      .argument('<file>', 'Output of kubectl get configmaps in YAML or JSON, or - for standard input')
      .option('--namespace <name>', 'Import and verify only this namespace. It also applies to objects without one')
      .option(
        '--exclude <path>',
        'Do not import or verify NAMESPACE/NAME or NAMESPACE/NAME/ENTRY; repeatable',
        collectValues,
      )
      .option('--keep-text', 'Keep JSON, YAML and properties files as text, byte for byte')
      .option(
        '--verify <source>',
        'Compare with a fresh export (a file or -) or the URL of kubectl proxy, and exit with 1 on any difference',
        (source) => (isUrl(source) ? parseHttpUrl(source) : source),
      ),
    {
      async read(_context, file, options, last) {
        const manifests = await readManifests(file, options);
        return withStableKeys(last.keys, (keys) => convertConfigMaps(manifests, options, keys, last.forms));
      },
      async verify(_context, source, { contents }, result, options) {
        const manifests = isUrl(source)
          ? (await Promise.all(result.namespaces.map((namespace) => fetchConfigMaps(source, namespace)))).flat()
          : await readManifests(source, options);
        return compareWithConfigMaps(manifests, contents, result, options);
      },
    },
  );

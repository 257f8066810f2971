import { guessType } from '@config-guardian/values/formats';
import { isUnsafeVariable } from '../../../processes/unsafe-variables';
import { ConfigKeys, type EarlierKeys } from '../config-keys';
import { asText, type DocumentForm, recognizeDocument } from '../documents';
import type { EntryForm, EntryForms } from '../entry-forms';
import { isExcluded, toText } from '../export-file';
import type { ImportedConfig, ImportNote, ImportResult } from '../import-result';
import { untypedSchema } from '../untyped-schema';
import type { Manifest } from './manifests';

export interface ConfigMapOptions {
  readonly namespace?: string | undefined;
  readonly exclude?: readonly string[] | undefined;
  readonly keepText?: true | undefined;
}

export interface ImportedConfigMaps extends ImportResult {
  /** How each config is delivered, by key. Its source is `NAMESPACE/NAME`, followed by `/ENTRY` for a file. */
  readonly forms: ReadonlyMap<string, DocumentForm | 'variables'>;
  readonly namespaces: readonly string[];
}

/** The cluster puts these into every namespace and rotates them. */
const clusterManaged: ReadonlySet<string> = new Set([
  'kube-root-ca.crt',
  'openshift-service-ca.crt',
  'istio-ca-root-cert',
]);

/** Returns the ConfigMaps that are imported and verified, with their selected entries. Binary values are undefined. */
export function selectConfigMaps(manifests: readonly Manifest[], options: ConfigMapOptions, notes: ImportNote[] = []) {
  const isLeftOut = (subject: string, isSelected = true): boolean => {
    if (isSelected && !isExcluded(subject, options.exclude)) return false;
    notes.push({ kind: 'decision', subject, message: 'Left out by --namespace or --exclude.' });
    return true;
  };
  return manifests
    .map((manifest) => ({ ...manifest, path: `${manifest.namespace}/${manifest.name}` }))
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .flatMap(({ kind, namespace, name, path, entries }) => {
      if (isLeftOut(path, namespace === (options.namespace ?? namespace))) return [];
      if (kind !== 'ConfigMap') {
        const message =
          kind === 'Secret'
            ? 'Secrets are never written to files. Create them with cg secret set.'
            : 'It is not a ConfigMap.';
        notes.push({ kind: 'skipped', subject: `${kind} ${path}`, message });
        return [];
      }
      if (clusterManaged.has(name)) {
        notes.push({ kind: 'decision', subject: path, message: 'Left out, because the cluster manages it.' });
        return [];
      }
      const texts = [...entries]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .filter(([entry]) => !isLeftOut(`${path}/${entry}`))
        .map(([entry, value]) => {
          const isBinaryData = typeof value !== 'string';
          return { entry, text: isBinaryData ? toText(value) : value, isBinaryData };
        });
      return [{ namespace, name, path, texts }];
    });
}

export function convertConfigMaps(
  manifests: readonly Manifest[],
  options: ConfigMapOptions,
  earlierKeys?: EarlierKeys,
  earlierForms?: EntryForms,
): ImportedConfigMaps {
  const notes: ImportNote[] = [];
  const configMaps = selectConfigMaps(manifests, options, notes);
  const namespaces = [...new Set(configMaps.map(({ namespace }) => namespace))];
  if (namespaces.length > 1)
    notes.push({
      kind: 'warning',
      subject: namespaces.join(', '),
      message:
        'Each key starts with its namespace. If these are environments, import each into its own folder with --namespace.',
    });
  const keys = new ConfigKeys(notes, earlierKeys);
  const configs: ImportedConfig[] = [];
  const forms = new Map<string, DocumentForm | 'variables'>();
  const entryForms = new Map<string, EntryForm>();
  for (const { name, path, texts } of configMaps) {
    const baseName = namespaces.length > 1 ? path : name;
    const decide = (subject: string, message: string): void => void notes.push({ kind: 'decision', subject, message });
    if (texts.length === 0) decide(path, 'Left out, because it has no entries.');
    const variables: (readonly [string, string])[] = [];
    for (const { entry, text, isBinaryData } of texts) {
      const source = `${path}/${entry}`;
      const earlier = earlierForms?.get(source);
      if (text === undefined)
        notes.push({
          kind: 'skipped',
          subject: source,
          message: 'It is binary. Keep it in the ConfigMap, or store it as Base64.',
        });
      else if (!isBinaryData && (earlier ? earlier === 'value' : isVariable(entry, text))) {
        variables.push([entry, text]);
        entryForms.set(source, 'value');
      } else {
        const { form, file, decision } =
          recognizeDocument(source, text, options.keepText === true, earlier) ?? asText(text, 'it has no fields');
        // As with `.files.yaml`, text keeps its extension.
        const key = keys.claim(
          `${baseName}/${form === 'text' ? entry : entry.replace(/\.(?:json|ya?ml|properties)$/i, '')}`,
          source,
        );
        configs.push({ key, source, ...file });
        forms.set(key, form);
        entryForms.set(source, form);
        decide(
          source,
          `A file. ${decision} Deliver it with \`cg agent --write ${key}=${entry}:${form === 'properties' ? 'spring' : form}\`.`,
        );
      }
    }
    if (variables.length === 0) continue;
    const key = keys.claim(baseName, path);
    const content = Object.fromEntries(variables.map(([entry, text]) => [entry, guessType(text)]));
    configs.push({ key, content, schema: untypedSchema(content), format: 'yaml', source: path });
    forms.set(key, 'variables');
    const names = variables.map(([entry]) => entry);
    const unsafeNames = variables.filter(([entry, text]) => isUnsafeVariable(entry, text)).map(([entry]) => entry);
    const message =
      "It controls how programs start, so the agent needs --allow-env for it. To keep it from editors, move it to the pod's env.";
    for (const entry of unsafeNames) notes.push({ kind: 'warning', subject: `${path}/${entry}`, message });
    const allowFlag = unsafeNames.length > 0 ? ` --allow-env ${unsafeNames.join(',')}` : '';
    decide(
      path,
      `Variables: ${names.map((entry) => `\`${entry}\``).join(', ')}. Deliver them with \`cg agent --keys ${key} --restart --keep-env${allowFlag} -- COMMAND\`.`,
    );
  }
  return { configs, notes, forms, entryForms, namespaces };
}

/** A ConfigMap does not say how pods use an entry, so its name and value have to. */
function isVariable(name: string, text: string): boolean {
  if (/^[A-Z_][A-Z0-9_]*$/.test(name)) return true;
  if (!/^[A-Za-z_]/.test(name) || text.includes('\n')) return false;
  // `log.json: "true"` is a property, not a file.
  return !/\.(?:json|ya?ml|toml|xml|properties|conf|ini|env|sh|html|js)$/i.test(name) || /^[\w.-]+$/.test(text);
}

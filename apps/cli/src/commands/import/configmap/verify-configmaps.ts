import { isJsonObject, jsonText, type JsonValue, scalarToString } from '@config-guardian/values';
import { sendRequest } from '../../../api/send-request';
import { abortCommand } from '../../../terminal/command-error';
import { FormatError } from '../../../files/file-format';
import { type DocumentForm, isSameDocument, tryRenderDocument } from '../documents';
import { isExcluded } from '../export-file';
import { compareTexts, maskSecrets, type Verification } from '../verification';
import { type ConfigMapOptions, type ImportedConfigMaps, selectConfigMaps } from './convert-configmaps';
import { type Manifest, parseManifests } from './manifests';

/** Lists the ConfigMaps of a namespace through `kubectl proxy`, which adds the credentials. */
export async function fetchConfigMaps(url: string, namespace: string): Promise<readonly Manifest[]> {
  const { origin, pathname } = new URL(url);
  const path = `/api/v1/namespaces/${namespace}/configmaps`;
  const { status, text } = await sendRequest({ url: origin + pathname }, { method: 'GET', path, timeoutMs: 120_000 });
  const advice = 'Use the URL that kubectl proxy prints, with a user who may list ConfigMaps.';
  if (status !== 200) abortCommand('failed', `${origin} returned HTTP ${status} for ${path}. ${advice}`);
  try {
    return parseManifests(text, namespace);
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    return abortCommand('failed', `${origin} did not return a list of ConfigMaps. ${advice}`);
  }
}

/** Compares the entries of ConfigMaps with the variables and files that the agent delivers from the contents. */
export function compareWithConfigMaps(
  manifests: readonly Manifest[],
  contents: ReadonlyMap<string, JsonValue>,
  { configs, forms }: ImportedConfigMaps,
  options: ConfigMapOptions,
): Verification {
  const ours = new Map<string, string>();
  const formsByPath = new Map<string, DocumentForm>();
  for (const { key, source } of configs) {
    const [stored, form] = [contents.get(key), forms.get(key)];
    if (stored === undefined || form === undefined) continue;
    const content = maskSecrets(stored);
    const deliver = (path: string, text: string | undefined): void => {
      if (text !== undefined && !isExcluded(path, options.exclude)) ours.set(path, text);
    };
    if (form !== 'variables') {
      deliver(source, tryRenderDocument(form, jsonText(content)));
      formsByPath.set(source, form);
    } else if (isJsonObject(content))
      for (const [name, value] of Object.entries(content)) deliver(`${source}/${name}`, scalarToString(value));
  }
  const entries = selectConfigMaps(manifests, options).flatMap(({ path, texts }) =>
    texts.map(({ entry, text }) => [`${path}/${entry}`, text] as const),
  );
  return compareTexts(new Map(entries), ours, (old, our, path) =>
    isSameDocument(formsByPath.get(path) ?? 'text', old, our),
  );
}

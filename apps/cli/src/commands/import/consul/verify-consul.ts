import { consulEntries, type ConsulMap, ownsKey } from '@config-guardian/protocols';
import type { JsonValue } from '@config-guardian/values';
import { renderDocument } from '../../../agent/consul/render-document';
import { sendRequest } from '../../../api/send-request';
import { abortCommand } from '../../../terminal/command-error';
import { FormatError } from '../../../files/file-format';
import { isSameDocument, tryRenderDocument } from '../documents';
import { toText } from '../export-file';
import { compareTexts, maskSecrets, toConfigSet, type Verification } from '../verification';
import { type ConsulPair, parseConsulExport } from './consul-export';

/** Reads all keys with the prefix. Uses the same variables as the `consul` command. */
export async function fetchConsulPairs(
  url: string,
  prefix: string,
  env: NodeJS.ProcessEnv,
): Promise<readonly ConsulPair[]> {
  const { CONSUL_HTTP_TOKEN, CONSUL_CACERT: ca, CONSUL_CLIENT_CERT: cert, CONSUL_CLIENT_KEY: key } = env;
  const token = CONSUL_HTTP_TOKEN?.trim();
  const { origin, pathname, searchParams } = new URL(url);
  searchParams.set('recurse', '');
  const { status, headers, text } = await sendRequest(
    { url: origin + pathname, ca, cert, key },
    {
      method: 'GET',
      path: `/v1/kv/${prefix.split('/').map(encodeURIComponent).join('/')}?${searchParams.toString()}`,
      headers: token ? { 'X-Consul-Token': token } : {},
      timeoutMs: 120_000,
    },
  );
  const tokenAdvice = 'Set CONSUL_HTTP_TOKEN to a token that can read all of them.';
  if (status === 401 || status === 403) abortCommand('failed', `${origin} denied access to the keys. ${tokenAdvice}`);
  if (headers['x-consul-results-filtered-by-acls'] === 'true')
    abortCommand('failed', `${origin} hid some keys from this token. ${tokenAdvice}`);
  if (headers['x-consul-index'] === undefined || (status !== 200 && status !== 404))
    abortCommand(
      'failed',
      `${origin} did not return Consul keys (HTTP ${status}). Use the address of Consul's HTTP API, without a path.`,
    );
  try {
    return status === 404 ? [] : parseConsulExport(text);
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    return abortCommand('failed', `The response from ${origin} is not a list of keys: ${error.message}`);
  }
}

/** Compares Consul's keys with the selected ones of those that the agent serves from the contents. */
export function compareWithConsul(
  pairs: readonly ConsulPair[],
  contents: ReadonlyMap<string, JsonValue>,
  map: ConsulMap,
  isSelected: (key: string) => boolean,
): Verification {
  const configs = toConfigSet(new Map([...contents].map(([key, content]) => [key, maskSecrets(content)])));
  // A config that its form cannot represent is not served, so its key counts as missing.
  const servable = map.filter(
    ({ config, form }) =>
      form === 'leaves' || tryRenderDocument(form, configs.get(config)?.text ?? 'null') !== undefined,
  );
  const entries = consulEntries(configs, servable, renderDocument).filter(({ key }) => isSelected(key));
  const ours = new Map(entries.map(({ key, value }) => [key, value]));
  // A lock works through the agent only if the map leaves its key to Consul.
  const compared = pairs.filter(
    ({ key, isLock }) => isSelected(key) && (!isLock || map.some((mapping) => ownsKey(mapping, key))),
  );
  const forms = new Map(map.flatMap(({ path, form }) => (form === 'leaves' ? [] : [[path, form] as const])));
  const { count, differences } = compareTexts(
    new Map(compared.map(({ key, value }) => [key, toText(value)])),
    ours,
    (old, our, key) => isSameDocument(forms.get(key) ?? 'text', old, our),
  );
  const unserved = compared
    .filter(({ key, flags, isLock }) => ours.has(key) && (isLock || flags !== '0'))
    .map(({ key, isLock }) => ({ path: `${key} (${isLock ? 'lock' : 'flags'})`, kind: 'missing' as const }));
  const unmapped = [...contents.keys()].filter((key) => !map.some(({ config }) => config === key));
  const exceptions = [`Consul clients cannot read these configs until consulKeys lists them: ${unmapped.join(', ')}.`];
  return { count, differences: [...differences, ...unserved], ...(unmapped.length > 0 && { exceptions }) };
}

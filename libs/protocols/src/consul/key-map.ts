import { isJsonArray, isJsonObject, type JsonValue } from '@config-guardian/values';

export const consulForms = ['leaves', 'json', 'yaml', 'properties', 'text'] as const;

/** `leaves` serves each leaf of a config as a key. The other forms serve the whole config as one key. */
export type ConsulForm = (typeof consulForms)[number];

/** An entry of `consulKeys` in the agent's config file. */
export interface ConsulMapping {
  /** For `leaves`, a folder that ends with `/`, or '' for the root. For the other forms, a key. */
  readonly path: string;
  readonly config: string;
  readonly form: ConsulForm;
}

/** Only the configs in the map are served. If two mappings produce the same key, the first wins. */
export type ConsulMap = readonly ConsulMapping[];

export class InvalidConsulMap extends Error {
  constructor(
    message: string,
    /** The position of the invalid entry, if the error is about one. */
    readonly position?: number,
  ) {
    super(message);
  }
}

/** Without a map, every config is served as leaves under its own key. */
export const defaultConsulMap = (configKeys: readonly string[]): ConsulMap =>
  configKeys.map((config) => ({ path: `${config}/`, config, form: 'leaves' }));

/** Parses `consulKeys`. `form` defaults to `leaves`, whose path gets a trailing slash if it has none. */
export function parseConsulMap(value: JsonValue): ConsulMap {
  if (!isJsonArray(value) || value.length === 0)
    throw new InvalidConsulMap('Expected a list of entries, each with path, config and form.');
  const seen = new Set<string>();
  return value.map((entry, position) => {
    const mapping = parseMapping(entry, (message) => new InvalidConsulMap(message, position));
    const id = `${mapping.form === 'leaves'} ${mapping.path}`;
    if (seen.has(id)) throw new InvalidConsulMap(`The path "${mapping.path}" is listed twice.`, position);
    seen.add(id);
    return mapping;
  });
}

function parseMapping(entry: JsonValue, invalid: (message: string) => Error): ConsulMapping {
  if (!isJsonObject(entry)) throw invalid('Each entry must have path, config and form.');
  const { path, config, form: formName = 'leaves', ...others } = entry;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw invalid(`Unknown field ${unknown}. Use path, config and form, and quote a path that contains a comma.`);
  const form = consulForms.find((name) => name === formName);
  if (!form) throw invalid(`form must be one of ${consulForms.join(', ')}.`);
  if (typeof config !== 'string') throw invalid('config must be the key of a config, as a string.');
  if (typeof path !== 'string' || path.startsWith('/') || (path === '' && form !== 'leaves'))
    throw invalid('path must be a string without a leading slash, such as config/orders/.');
  const lacksSlash = form === 'leaves' && path !== '' && !path.endsWith('/');
  return { path: lacksSlash ? `${path}/` : path, config, form };
}

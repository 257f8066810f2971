// Converts between YAML and JSON in a worker thread, for imports and exports. An import file arrives in pieces
// ("mappings"). A piece may use an anchor of an earlier piece, so anchors are returned and passed to the next call.
import { canonicalText, isJsonObject, jsonText, parseStored } from '@config-guardian/values';
import { type Anchor, readYaml, YamlSyntaxError, yamlText } from '@config-guardian/values/yaml';
import { reject } from '../../common/problems/rejected';
import { defineJobs } from '../../common/threads/jobs';
import { JobLimitError } from '../../common/threads/worker-pool';
import { isTooDeepToIndent } from './indentation';

/** A mapping entry with its value as JSON text. */
export type NamedJson = readonly [name: string, text: string];

/** A YAML anchor (`&name`) of an earlier mapping: its value as JSON (null if too large), and that value's depth. */
export type RetainedAnchor = readonly [name: string, text: string | null, depth: number];

interface ParseRequest {
  readonly mappings: readonly string[];
  readonly anchors: readonly RetainedAnchor[];
  /** The maximum total size of the new anchors to return, in characters. */
  readonly maxAnchorChars: number;
}

export interface YamlMapping {
  readonly entries: readonly NamedJson[];
  readonly anchors: readonly RetainedAnchor[];
}

/** A parse error in a mapping. `line` and `column` start at 1. */
export interface MappingError {
  readonly message: string;
  readonly line: number;
  readonly column: number | null;
}

/** The limits are sized for a 2 MiB content. */
const jobOptions = { cpuLimitMs: 20_000, wallLimitMs: 60_000, alwaysUsesThread: true };
const jobs = defineJobs(__filename, { parse, serialize }, jobOptions);

/** Serializes each entry as a separate mapping that ends with a line break. */
export const writeYamlEntries = (entries: readonly NamedJson[], indent = ''): Promise<readonly string[]> =>
  jobs.serialize({ entries, indent }).catch(rethrowLimitAsTooLarge);

export const readYamlMappings = (request: ParseRequest): Promise<readonly (YamlMapping | MappingError)[]> =>
  jobs.parse(request).catch(rethrowLimitAsTooLarge);

function rethrowLimitAsTooLarge(error: unknown): never {
  if (!(error instanceof JobLimitError)) throw error;
  reject('payload-too-large', `Processing this YAML takes too long: ${error.message}. Send it as JSON instead.`);
}

function serialize(request: { readonly entries: readonly NamedJson[]; readonly indent: string }): readonly string[] {
  return request.entries.map(([name, text]) => {
    const yaml = yamlText({ [name]: parseStored(text) }, isTooDeepToIndent(text) ? { flowLevel: 1 } : {});
    // Do not indent empty lines.
    return yaml.replace(/^(?=.)/gm, request.indent);
  });
}

function parse(request: ParseRequest): readonly (YamlMapping | MappingError)[] {
  const knownAnchors = new Map<string, Anchor | undefined>();
  for (const [name, text, depth] of request.anchors)
    knownAnchors.set(name, text === null ? undefined : { value: parseStored(text), size: text.length, depth });
  let remainingChars = request.maxAnchorChars;
  const retain = ([name, { value, size, depth }]: readonly [string, Anchor]): RetainedAnchor => {
    remainingChars -= size;
    return [name, remainingChars < 0 ? null : jsonText(value), depth];
  };
  const read = (text: string): YamlMapping | MappingError => {
    try {
      const { value, anchors } = readYaml(text, knownAnchors);
      if (!isJsonObject(value)) return { message: 'Expected a mapping such as name: value', line: 1, column: null };
      for (const [name, anchor] of anchors) knownAnchors.set(name, anchor);
      const entries = Object.keys(value).map((name): NamedJson => [name, canonicalText(value[name] ?? null)]);
      return { entries, anchors: [...anchors].map(retain) };
    } catch (error) {
      if (!(error instanceof YamlSyntaxError)) throw error;
      return { message: error.message, line: error.line, column: error.column };
    }
  };
  return request.mappings.map(read);
}

import { canonicalText, isJsonObject, jsonText, parseStored } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Anchor } from '@config-guardian/values/yaml';
import { readYaml, YamlSyntaxError, yamlText } from '@config-guardian/values/yaml';
import { isTooDeepToIndent } from './indentation';

/** A mapping entry with its value as JSON text. */
export type YamlEntry = readonly [name: string, text: string];

/** An anchor from an earlier mapping, with its value as JSON text, or null if the value was too large to retain. */
export type RetainedAnchor = readonly [name: string, text: string | null, depth: number];

/** Requests to the YAML worker. */
export type YamlRequest =
  | {
      readonly kind: 'read';
      readonly mappings: readonly string[];
      /** The anchors that the mappings may reference. */
      readonly anchors: readonly RetainedAnchor[];
      /** The maximum total size of the new anchors to return, in characters. */
      readonly maxAnchorChars: number;
    }
  | { readonly kind: 'write'; readonly entries: readonly YamlEntry[]; readonly indent: string };

export interface YamlMapping {
  readonly entries: readonly YamlEntry[];
  readonly anchors: readonly RetainedAnchor[];
}

/** A parse error in a mapping. `line` and `column` start at 1. */
export interface MappingError {
  readonly message: string;
  readonly line: number;
  readonly column: number | null;
}

export type YamlReply =
  | { readonly kind: 'read'; readonly mappings: readonly (YamlMapping | MappingError)[] }
  | { readonly kind: 'written'; readonly texts: readonly string[] };

/** Runs in the YAML worker: converts JSON entries to YAML, or parses YAML mappings into JSON entries. */
export function handleYamlRequest(request: YamlRequest): YamlReply {
  if (request.kind === 'write') {
    const textOf = ([name, text]: YamlEntry): string => {
      const yaml = yamlText(
        { [name]: parseStored(text) } as JsonValue,
        isTooDeepToIndent(text) ? { flowLevel: 1 } : {},
      );
      // Do not indent empty lines.
      return yaml.replace(/^(?=.)/gm, request.indent);
    };
    return { kind: 'written', texts: request.entries.map(textOf) };
  }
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
      const entries = Object.keys(value).map((name): YamlEntry => [name, canonicalText(value[name] ?? null)]);
      return { entries, anchors: [...anchors].map(retain) };
    } catch (error) {
      if (!(error instanceof YamlSyntaxError)) throw error;
      return { message: error.message, line: error.line, column: error.column };
    }
  };
  return { kind: 'read', mappings: request.mappings.map(read) };
}

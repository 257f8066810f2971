import { canonicalText, isJsonObject, jsonText, parseStored } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Anchor } from '@config-guardian/values/yaml';
import { readYaml, YamlMistake, yamlText } from '@config-guardian/values/yaml';
import { isTooDeepToIndent } from './indentation';

/** A mapping entry with its value as JSON text. */
export type YamlMember = readonly [name: string, text: string];

/** An anchor from an earlier mapping, with its value as JSON text, or null if the value was too large to retain. */
export type KeptAnchor = readonly [name: string, text: string | null, depth: number];

/** Requests to the YAML worker. */
export type YamlRequest =
  | {
      readonly kind: 'read';
      readonly mappings: readonly string[];
      /** The anchors that the mappings may reference. */
      readonly anchors: readonly KeptAnchor[];
      /** The maximum total size of the new anchors to return, in characters. */
      readonly mostKept: number;
    }
  | { readonly kind: 'write'; readonly members: readonly YamlMember[]; readonly margin: string };

export interface YamlMapping {
  readonly members: readonly YamlMember[];
  readonly anchors: readonly KeptAnchor[];
}

/** A parse error in a mapping. `line` and `column` start at 1. */
export interface MappingMistake {
  readonly says: string;
  readonly line: number;
  readonly column: number | null;
}

export type YamlReply =
  | { readonly kind: 'read'; readonly mappings: readonly (YamlMapping | MappingMistake)[] }
  | { readonly kind: 'written'; readonly texts: readonly string[] };

export function answerYaml(request: YamlRequest): YamlReply {
  if (request.kind === 'write') {
    const textOf = ([name, text]: YamlMember): string => {
      const yaml = yamlText(
        { [name]: parseStored(text) } as JsonValue,
        isTooDeepToIndent(text) ? { flowLevel: 1 } : {},
      );
      // Do not indent empty lines.
      return yaml.replace(/^(?=.)/gm, request.margin);
    };
    return { kind: 'written', texts: request.members.map(textOf) };
  }
  const before = new Map<string, Anchor | undefined>();
  for (const [name, text, depth] of request.anchors)
    before.set(name, text === null ? undefined : { value: parseStored(text), size: text.length, depth });
  let left = request.mostKept;
  const keep = ([name, { value, size, depth }]: readonly [string, Anchor]): KeptAnchor => {
    left -= size;
    return [name, left < 0 ? null : jsonText(value), depth];
  };
  const read = (text: string): YamlMapping | MappingMistake => {
    try {
      const { value, anchors } = readYaml(text, before);
      if (!isJsonObject(value)) return { says: 'Expected a mapping such as name: value', line: 1, column: null };
      for (const [name, anchor] of anchors) before.set(name, anchor);
      const members = Object.keys(value).map((name): YamlMember => [name, canonicalText(value[name] ?? null)]);
      return { members, anchors: [...anchors].map(keep) };
    } catch (error) {
      if (!(error instanceof YamlMistake)) throw error;
      return { says: error.message, line: error.line, column: error.column };
    }
  };
  return { kind: 'read', mappings: request.mappings.map(read) };
}

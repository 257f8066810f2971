import { canonicalText, isJsonObject, jsonText, parseStored } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Anchor } from '@config-guardian/values/yaml';
import { readYaml, YamlMistake, yamlText } from '@config-guardian/values/yaml';
import { isTooDeepToIndent } from './indentation';

/** A member with its value in JSON. */
export type YamlMember = readonly [name: string, text: string];

/** An anchor of an earlier mapping, with its value in JSON; null if that was too long to keep. */
export type KeptAnchor = readonly [name: string, text: string | null, depth: number];

/** Requests to the YAML thread. */
export type YamlRequest =
  | {
      readonly kind: 'read';
      readonly mappings: readonly string[];
      /** What the mappings may refer to. */
      readonly anchors: readonly KeptAnchor[];
      /** The most characters of their own anchors that the reply may have. */
      readonly mostKept: number;
    }
  | { readonly kind: 'write'; readonly members: readonly YamlMember[]; readonly margin: string };

export interface YamlMapping {
  readonly members: readonly YamlMember[];
  readonly anchors: readonly KeptAnchor[];
}

/** Why a mapping cannot be read, and where in it, counted from 1. */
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
      // Empty lines stay empty.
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
      if (!isJsonObject(value))
        return { says: 'A mapping is expected here, such as name: value', line: 1, column: null };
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

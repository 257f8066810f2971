import { jsonItems, jsonFields } from '../common/json-text';

/** A config as received from a node. `text` is its content, or null if it was deleted. */
export interface ReceivedConfig {
  readonly key: string;
  readonly version: number;
  readonly text: string | null;
  readonly hasSecrets?: boolean;
}

/** Parses the body of `GET /v1/read` or the data of a `resync` event. Throws a SyntaxError for anything else. */
export function parseProject(text: string): readonly ReceivedConfig[] {
  JSON.parse(text);
  for (const { name, start } of jsonFields(text)) if (name === 'items') return itemsFrom(text, start);
  throw new SyntaxError('no items');
}

/** Returns the keys that a partial response omits. Call `parseProject` first, which validates the syntax. */
export function parseUnavailable(text: string): readonly string[] {
  for (const { name, start, end } of jsonFields(text))
    if (name === 'unavailable') return (JSON.parse(text.slice(start, end)) as readonly unknown[]).map(String);
  return [];
}

/** Parses the data of a `changes` event. */
export function parseChanges(text: string): readonly ReceivedConfig[] {
  JSON.parse(text);
  return itemsFrom(text, 0);
}

/** Parses the data of a `change` event or the body of `GET /v1/read/{key}`. */
export function parseConfig(text: string): ReceivedConfig {
  JSON.parse(text);
  return configAt(text, 0);
}

const itemsFrom = (text: string, from: number): readonly ReceivedConfig[] =>
  Array.from(jsonItems(text, from), ({ start }) => configAt(text, start));

function configAt(text: string, from: number): ReceivedConfig {
  let [key, version, content]: [unknown, unknown, string | undefined] = [undefined, undefined, undefined];
  let isDeleted = false;
  let hasSecrets = false;
  for (const { name, start, end } of jsonFields(text, from)) {
    const fieldText = text.slice(start, end);
    if (name === 'key') key = JSON.parse(fieldText);
    else if (name === 'version') version = JSON.parse(fieldText);
    else if (name === 'deleted') isDeleted = fieldText === 'true';
    else if (name === 'hasSecrets') hasSecrets = fieldText === 'true';
    else if (name === 'content') content = copyString(fieldText);
  }
  if (typeof key !== 'string' || typeof version !== 'number' || (content === undefined) !== isDeleted)
    throw new SyntaxError(`not a config: ${text.slice(from, from + 100)}`);
  return { key, version, text: content ?? null, ...(hasSecrets && { hasSecrets }) };
}

/** Copies the string, because a substring would keep the whole response in memory. */
export const copyString = (fieldText: string): string => Buffer.from(fieldText).toString();

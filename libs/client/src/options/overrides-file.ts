import { readFileSync } from 'node:fs';
// Jest's jsdom has no global TextDecoder.
import { TextDecoder } from 'node:util';
import { jsonFields } from '../common/json-text';

/** A JSON merge patch (RFC 7396): the patches of an object's fields, or the JSON text of a replacement. */
export type Patch = ReadonlyMap<string, Patch> | string;

const stringPattern = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"/.source;
const validTokens = new RegExp(`^(?:${stringPattern}|true|false|null|[-+.eE\\d \\t\\n{}[\\]:,]+)*`);

/** Reads the patch of each config. Errors never quote a value, because the file may hold passwords. */
export function readOverridesFile(path: string): ReadonlyMap<string, Patch> {
  const text = new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(path)).replace(/\r\n?/g, '\n');
  const withoutComments = replaceOutsideStrings(text, /\/\/.*|\/\*[^]*?\*\//, (match) => match.replace(/./g, ' '));
  const json = replaceOutsideStrings(withoutComments, /,(?=\s*[}\]])/, () => ' ');
  if (json.trim() === '') throw new Error('the file is empty. Write {} for no overrides');
  try {
    JSON.parse(json);
  } catch (error) {
    // V8 gives no position for an unexpected token.
    const offset = Number(/at position (\d+)/.exec(String(error))?.[1] ?? validTokens.exec(json)?.[0].length);
    throw new Error(`invalid JSON at or before line ${json.slice(0, offset).split('\n').length}`);
  }
  const patches = toPatch(replaceOutsideStrings(json, /\s+/, () => ''));
  if (typeof patches === 'string') throw new Error('expected an object such as {"checkout": {"port": 3000}}');
  for (const [key, patch] of patches)
    if (patch === 'null') throw new Error(`${key} is null, but an override cannot remove a whole config`);
  return patches;
}

const replaceOutsideStrings = (text: string, { source }: RegExp, replace: (match: string) => string): string =>
  text.replace(new RegExp(`${stringPattern}|${source}`, 'g'), (match) => (match[0] === '"' ? match : replace(match)));

function toPatch(text: string): Patch {
  if (!text.startsWith('{')) return text;
  const fields = new Map<string, Patch>();
  for (const { name, start, end } of jsonFields(text)) {
    if (fields.has(name)) throw new Error(`${JSON.stringify(name)} appears twice in one object`);
    fields.set(name, toPatch(text.slice(start, end)));
  }
  return fields;
}

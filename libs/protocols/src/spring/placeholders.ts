import { scalarToString } from '@config-guardian/values';
import type { SpringProperties } from './flatten';
import { SizeBudget } from './size-budget';
import { SpringError } from './spring-error';

const maxDepth = 64;

/** Spring's stand-in for an escaped `${`. It also turns this sequence into `${` where a file contains it literally. */
const maskedStart = '$_{';

/**
 * Replaces `${name}` and `${name:default}` as Spring Cloud Config Server does. Names, defaults and values may contain
 * further placeholders. An unknown name without a default stays in the text, and `\${` stands for `${`.
 */
export const resolvePlaceholders = (text: string, properties: SpringProperties): string =>
  new PlaceholderResolver(properties).resolve(mask(text, /\\{1,2}\$\{/g), 0).replaceAll(maskedStart, () => '${');

const mask = (text: string, escape: RegExp): string => text.replace(escape, () => maskedStart);

class PlaceholderResolver {
  readonly #budget = new SizeBudget();
  /** Null marks a property that is being resolved. Without this cache, the work could grow exponentially. */
  readonly #values = new Map<string, string | null>();

  constructor(private readonly properties: SpringProperties) {}

  resolve(text: string, depth: number): string {
    if (depth > maxDepth)
      throw new SpringError('config-not-renderable', `Placeholders are nested more than ${maxDepth} levels deep.`);
    this.#budget.spend(text.length);
    if (!text.includes('${')) return text;
    const closingBraces = matchBraces(text);
    let result = '';
    let copiedTo = 0;
    for (let start = text.indexOf('${'); start >= 0; start = text.indexOf('${', Math.max(start + 2, copiedTo))) {
      const end = closingBraces.get(start + 1);
      if (end === undefined) continue;
      const replacement = this.#replace(text.slice(start + 2, end), depth + 1);
      this.#budget.spend(replacement.length);
      result += text.slice(copiedTo, start) + replacement;
      copiedTo = end + 1;
    }
    return result + text.slice(copiedTo);
  }

  #replace(placeholder: string, depth: number): string {
    // A name may contain a colon, so the whole placeholder is tried first.
    const exactValue = this.#valueOf(placeholder, depth);
    if (exactValue !== undefined) return exactValue;
    const separator = findSeparator(placeholder);
    const name = this.resolve(placeholder.slice(0, separator), depth);
    return (
      this.#valueOf(name.replaceAll('\\:', ':'), depth) ??
      (separator === undefined ? `\${${name}}` : this.resolve(placeholder.slice(separator + 1), depth))
    );
  }

  #valueOf(name: string, depth: number): string | undefined {
    const property = this.properties.get(name);
    if (property === undefined) return undefined;
    const cached = this.#values.get(name);
    if (cached === null)
      throw new SpringError('config-not-renderable', `The placeholders in the property ${name} refer back to it.`);
    if (cached !== undefined) return cached;
    this.#values.set(name, null);
    const value = this.resolve(mask(scalarToString(property) ?? '', /\\\$\{/g), depth);
    this.#values.set(name, value);
    return value;
  }
}

/** Maps the offset of each `{` to that of its `}`. */
function matchBraces(text: string): ReadonlyMap<number, number> {
  const pairs = new Map<number, number>();
  const open: number[] = [];
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '{') open.push(at);
    const start = text[at] === '}' ? open.pop() : undefined;
    if (start !== undefined) pairs.set(start, at);
  }
  return pairs;
}

/** Finds the first colon that is neither escaped nor inside braces. */
function findSeparator(placeholder: string): number | undefined {
  let level = 0;
  for (let at = 0; at < placeholder.length; at++) {
    const char = placeholder[at];
    if (char === '{') level++;
    else if (char === '}') level--;
    else if (char === ':' && level === 0 && placeholder[at - 1] !== '\\') return at;
  }
  return undefined;
}

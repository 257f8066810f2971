// Templates in canonical JSON. A `$template` is one only in a version for which `hasTemplates` is true.
import {
  escapedPlaceholderStart,
  parseTemplate,
  type TemplateFilter,
  templateFilters,
  type TemplatePart,
} from '@config-guardian/values';
import { findValues } from '../../common/json/shortened-pointers';
import { unknownStringJson } from '../schemas/validation/unknown-strings';

export const templatePrefix = '{"$template":';

/** Matches `{"$template":"text"}`. It cannot match inside a string, where the quotes would be escaped. */
const templatePattern = /\{"\$template":"[^"\\]*(?:\\.[^"\\]*)*"\}/g;

/** Returns the JSON of each `$template`, including duplicates. */
export const templatesIn = (content: string): readonly string[] =>
  content.includes(templatePrefix) ? (content.match(templatePattern) ?? []) : [];

const partsOf = (template: string): Iterable<TemplatePart> =>
  parseTemplate(JSON.parse(template.slice(templatePrefix.length, -1)) as string);

/** Returns whether the template has a placeholder, a malformed one or the escape. */
export function hasConstructs(template: string): boolean {
  for (const { kind } of partsOf(template)) if (kind !== 'literal') return true;
  return false;
}

export interface Placeholder {
  readonly name: string;
  readonly filter?: TemplateFilter;
}

/** Yields every placeholder, including duplicates. */
export function* placeholdersIn(content: string): Generator<Placeholder, void> {
  for (const template of templatesIn(content))
    for (const part of partsOf(template)) if (part.kind === 'secret') yield part;
}

const percentEncode = (char: string): string => `%${char.charCodeAt(0).toString(16).toUpperCase()}`;
const xmlEntities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

const filters: Readonly<Record<TemplateFilter, (value: string) => string>> = {
  // Leaves only the unreserved characters of RFC 3986.
  url: (value) => encodeURIComponent(value).replaceAll(/[!'()*]/g, percentEncode),
  json: (value) => JSON.stringify(value).slice(1, -1),
  // XML parsers turn tabs and line breaks in an attribute into spaces, unless they are escaped.
  xml: (value) => value.replaceAll(/[&<>"'\t\n\r]/g, (char) => xmlEntities[char] ?? `&#${char.charCodeAt(0)};`),
  base64: (value) => Buffer.from(value).toString('base64'),
};

export const applyFilter = (value: string, filter: TemplateFilter | undefined): string =>
  filter ? filters[filter](value) : value;

export const filteredFormsOf = (value: string): readonly string[] =>
  templateFilters.map((filter) => applyFilter(value, filter));

/** Returns a lookup that filters each value only once: a template can repeat a placeholder thousands of times. */
export function createPlaceholderLookup(valueOf: (name: string) => string): (placeholder: Placeholder) => string {
  const texts = new Map<string, string>();
  return ({ name, filter }) => {
    const key = `${name}|${filter}`;
    let text = texts.get(key);
    if (text === undefined) texts.set(key, (text = applyFilter(valueOf(name), filter)));
    return text;
  };
}

/** Replaces each template with its result. The inserted texts are never parsed. */
export const resolveTemplates = (content: string, textOf: (placeholder: Placeholder) => string): string =>
  content.replaceAll(templatePattern, (template) => {
    let text = '';
    for (const part of partsOf(template))
      text += part.kind === 'secret' ? textOf(part) : part.kind === 'escape' ? escapedPlaceholderStart : part.source;
    return JSON.stringify(text);
  });

/**
 * Replaces each template with an unknown string, for validation. If the schema saw the result, an editor could find a
 * secret letter by letter, by putting it into texts that are valid only for some values.
 */
export function hideTemplates(content: string): string {
  const ids = new Map<string, number>();
  return content.replaceAll(templatePattern, (template) => {
    const id = ids.get(template) ?? ids.size;
    ids.set(template, id);
    return unknownStringJson(id);
  });
}

export interface LocatedPart {
  /** The pointer of the template, truncated in the same way as in validation errors. */
  readonly pointer: string;
  /** The line in the template's text, starting at 1. */
  readonly line: number;
  readonly part: TemplatePart;
}

/** Yields the parts of all templates that `isSelected` accepts. */
export function* locateParts(
  content: string,
  isSelected: (part: TemplatePart) => boolean,
): Generator<LocatedPart, void> {
  const templates = new Map<number, string>();
  for (const { 0: template, index } of content.matchAll(templatePattern))
    if (Array.from(partsOf(template)).some(isSelected)) templates.set(index, template);
  if (templates.size === 0) return;
  for (const { pointer, offset } of findValues(content, (at) => templates.has(at))) {
    let line = 1;
    for (const part of partsOf(templates.get(offset) ?? '')) {
      if (isSelected(part)) yield { pointer, line, part };
      line += part.source.split('\n').length - 1;
    }
  }
}

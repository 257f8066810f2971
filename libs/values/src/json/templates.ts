import { isJsonObject, type JsonValue } from './json-value';

/** The text of a `{"$template": "..."}`, which must have no other fields. Undefined for any other value. */
export function templateText(value: JsonValue | undefined): string | undefined {
  if (!isJsonObject(value) || !Object.hasOwn(value, '$template')) return undefined;
  const [[field, text] = [], ...others] = Object.entries(value);
  return field === '$template' && typeof text === 'string' && others.length === 0 ? text : undefined;
}

/** The text of a string or a template. Undefined for any other value. */
export const textOf = (value: JsonValue | undefined): string | undefined =>
  typeof value === 'string' ? value : templateText(value);

/** Matches a template in JSON text. It cannot match inside a string, where the quotes are escaped. */
const templateInJson = /\{\s*"\$template"\s*:\s*"[^"\\]*(?:\\.[^"\\]*)*"\s*\}/;

/** Whether services receive the `$template` values of a stored config unchanged. The server decides that on each write. */
export const holdsPlainData = (config: { content: { text: string }; hasTemplates?: boolean | undefined }): boolean =>
  !config.hasTemplates && templateInJson.test(config.content.text);

export const templateFilters = ['url', 'json', 'xml', 'base64'] as const;

export type TemplateFilter = (typeof templateFilters)[number];

/** A part of a template. `source` is the part as written, so the sources of all parts add up to the template. */
export type TemplatePart = { readonly source: string } & (
  | { readonly kind: 'literal' }
  /** `{{"{{secret"}}`, which stands for the text `{{secret`, as it does in Go templates. */
  | { readonly kind: 'escape' }
  | { readonly kind: 'secret'; readonly name: string; readonly filter?: TemplateFilter }
  /** A `{{secret` that starts neither a placeholder nor the escape. */
  | { readonly kind: 'malformed' }
);

export const escapedPlaceholderStart = '{{secret';

const construct = new RegExp(
  String.raw`(\{\{"\{\{secret"\}\})|\{\{secret(?![\w-])(?: +([A-Za-z0-9][\w.-]{0,254}) *(?:\| *(${templateFilters.join('|')}) *)?\}\})?`,
  'g',
);

/** Splits a template into its parts. Any `{{` that the word `secret` does not follow directly is literal text. */
export function* parseTemplate(text: string): Generator<TemplatePart, void> {
  let end = 0;
  for (const { 0: source, 1: escape, 2: name, 3: filter, index } of text.matchAll(construct)) {
    if (index > end) yield { kind: 'literal', source: text.slice(end, index) };
    if (name !== undefined) yield { kind: 'secret', source, name, ...(filter && { filter: filter as TemplateFilter }) };
    else yield { kind: escape === undefined ? 'malformed' : 'escape', source };
    end = index + source.length;
  }
  if (end < text.length) yield { kind: 'literal', source: text.slice(end) };
}

/** Whether the text has a placeholder, a malformed one or the escape. Without any, a template is just its text. */
export function hasTemplateConstructs(text: string): boolean {
  for (const { kind } of parseTemplate(text)) if (kind !== 'literal') return true;
  return false;
}

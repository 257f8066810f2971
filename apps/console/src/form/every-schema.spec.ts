import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { pointerOf } from '@config-guardian/values';
import { Subject } from '../api/subject';
import { applyEdits, insertItem, setValue } from '../json/json-edits';
import type { Path, Placed } from '../json/json-tree';
import { itemsOf, kindOf, memberOf, membersOf, nearest, parseJson, textOf, valueOf } from '../json/json-tree';
import { errorInWords } from './error-in-words';
import { controlFor, Field } from './field';
import { needed } from './field-frame';
import type { FieldProps } from './field-props';
import type { Rules } from './field-rules';
import { choicesIn, innerRules, rulesOf, schemaIn, rulesForValue } from './field-rules';
import { firstValue, isOpenNumber } from './first-value';
import type { FormTools } from './form-context';
import { FormProvider } from './form-context';
import { hasEntries, nextItems } from './list-fields';
import { placeErrors } from './place-errors';
import { kindsToChoose } from './value-kinds';

/** The subset of the server's types that this suite needs. */
interface TriedSchema {
  readonly name: string;
  readonly text: string;
  readonly documents: readonly { readonly name: string; readonly text: string }[];
}
interface ContentError {
  readonly pointer: string;
  readonly keyword: string;
  readonly message: string;
}
interface Judge {
  errorsIn(schema: string, contents: readonly string[]): Promise<readonly (readonly ContentError[])[]>;
  close(): Promise<void>;
}
const { Judge, triedSchemas } = jest.requireActual<{ Judge: new () => Judge; triedSchemas: () => TriedSchema[] }>(
  '../../../../test/support/schemas-to-try',
);

const rulesFor = (schema: unknown): Rules => rulesOf({ root: schema as object, others: [] });

function rootOf(text: string): Placed {
  const { root } = parseJson(text);
  if (!root) throw new Error(`not JSON: ${text}`);
  return root;
}

/** Renders the form to HTML and collects its fields. */
function draw(root: Placed, rules: Rules, errors: readonly ContentError[] = []) {
  const fields: FieldProps[] = [];
  const Noted = (props: FieldProps) => {
    fields.push(props);
    return createElement(Field, props);
  };
  const tools: FormTools = {
    Field: Noted,
    edit: () => {
      throw new Error('Rendering the form must not edit the text.');
    },
    errors: new Subject(placeErrors(root, errors).byPlace),
    isReadOnly: false,
    unfinished: new Subject<ReadonlySet<string>>(new Set()),
    added: { pointer: undefined },
  };
  const drawField = (field: FieldProps): string =>
    renderToStaticMarkup(createElement(FormProvider, { value: tools }, createElement(Noted, field)));
  let html = drawField({ path: [], label: 'Value', placed: root, rules });
  // List entries start collapsed unless there is only one. Render the others too; they may contain nested lists.
  for (const { path, placed, rules: own } of fields) {
    if (controlFor(placed, own) !== 'array' || !hasEntries(placed) || itemsOf(placed).length === 1) continue;
    const value = valueOf(placed);
    const inner = rulesForValue(own, value);
    for (const [place, item] of itemsOf(placed).entries())
      html += drawField({
        path: [...path, place],
        label: 'Entry',
        placed: item,
        rules: innerRules(inner, place, value),
      });
  }
  return { fields, html };
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#x27': "'" };
const readable = (html: string): string =>
  html.replace(/&(amp|lt|gt|quot|#x27);/g, (_all, name: string) => entities[name] ?? '');

/** The text of every scalar in a value. */
function partsOf(placed: Placed): readonly string[] {
  const kind = kindOf(placed);
  if (kind === 'object') return membersOf(placed).flatMap(partsOf);
  if (kind === 'array') return itemsOf(placed).flatMap(partsOf);
  return [kind === 'string' ? String(placed.node.value) : textOf(placed)];
}

/** The values displayed by the controls in the HTML. */
function shownIn(html: string): readonly string[] {
  const controls = html.matchAll(/<input\b[^>]*>|<select\b.*?<\/select>|<textarea\b[^>]*>(.*?)<\/textarea>/gs);
  return [...controls].flatMap(([control, lines]) => {
    if (control.includes('type="search"') || control.includes('class="type"')) return [];
    const value = readable(/ value="([^"]*)"/.exec(control)?.[1] ?? '');
    if (control.startsWith('<select'))
      return partsOf(rootOf(readable(/<option(?=[^>]* selected)[^>]* value="([^"]*)"/.exec(control)?.[1] ?? '')));
    if (lines !== undefined) {
      const text = readable(lines).replace(/^\n/, '');
      return control.includes('class="code"') ? partsOf(rootOf(text)) : text;
    }
    if (control.includes('role="switch"')) return String(control.includes(' checked'));
    return control.includes('class="null-value"') ? 'null' : value;
  });
}

interface Change {
  readonly path: Path;
  /** The new value at this path. */
  readonly value: string;
  readonly text: string;
}

/**
 * Every single edit that the form offers: adding a field or an item, filling in a required number, or choosing a value.
 */
function changesOf(text: string, fields: readonly FieldProps[]): readonly Change[] {
  const put = (path: Path, value: string): Change => ({
    ...{ path, value, text: applyEdits(text, setValue(text, path, value)) },
  });
  return fields.flatMap(({ path, placed, rules }) => {
    const choices = choicesIn(rules);
    if (choices) return choices.map((choice) => put(path, choice.text));
    const own = rulesForValue(rules, valueOf(placed));
    if (kindOf(placed) === 'array') {
      const items = itemsOf(placed);
      const place = [...path, items.length];
      return nextItems(own, items).map(({ first }) => ({
        ...{ path: place, value: first, text: applyEdits(text, insertItem(text, place, first)) },
      }));
    }
    if (kindOf(placed) !== 'object') return [];
    const absent = Object.keys(schemaIn(own).properties ?? {}).filter((name) => !memberOf(placed, name));
    return absent.flatMap((name) => {
      const inner = innerRules(own, name, {});
      const begun = isOpenNumber(inner) ? [] : kindsToChoose(inner).map(({ first }) => put([...path, name], first));
      return [...begun, put([...path, name], firstValue(inner))];
    });
  });
}

/**
 * Keywords that need user input to satisfy, so the form shows their errors on the field. One such error is enough to
 * explain a rejection, because the node reports the errors of every alternative.
 */
const forPeople = /^(?:pattern|format|minLength|minProperties|required|not|contains|uniqueItems|dependent.*)$/;
/** Whether the error is for an empty number field, which has its own message. */
const isUntyped = (text: string, { pointer, message }: ContentError): boolean =>
  /^must be (integer|number)/.test(message) && textOf(nearest(rootOf(text), pointer).placed) === '""';
/** The keyword that fails when an added field is mutually exclusive with another. */
const excluded = /^oneOf$/;

describe('the form for the schema', () => {
  const judge = new Judge();
  afterAll(() => judge.close());

  it.each(triedSchemas().map((schema) => [schema.name, schema] as const))(
    '%s',
    async (_name, { text: schema, documents }) => {
      const rules = rulesFor(JSON.parse(schema));
      const changes = new Map<string, Change>();
      for (const { name, text } of documents) {
        const root = rootOf(text);
        const { fields, html } = draw(root, rules);
        expect([name, ...shownIn(html)].sort()).toEqual([name, ...partsOf(root)].sort());
        for (const change of changesOf(text, fields)) {
          // Try each edit only once: list items are alike, and so is the same field in different documents.
          const place = pointerOf(change.path).replace(/\/\d+(?=\/|$)/g, '/0');
          changes.set(`${place} ${change.value}`, change);
        }
      }
      const tried = [...changes.values()];
      const verdicts = await judge.errorsIn(
        schema,
        tried.map(({ text }) => text),
      );
      const refused = tried.flatMap(({ path, text }, n) =>
        verdicts[n]?.length ? [{ path, text, errors: verdicts[n] }] : [],
      );
      const wrong = refused.filter(
        ({ text, errors }) =>
          !errors.some((error) => forPeople.test(error.keyword) || isUntyped(text, error)) &&
          !errors.every(({ keyword }) => excluded.test(keyword)),
      );
      expect(wrong.map(({ path, errors }) => [pointerOf(path), ...errors])).toEqual([]);
      for (const { text, errors } of refused) {
        const html = readable(draw(rootOf(text), rules, errors).html);
        // An empty number field shows one message for the errors of all alternatives.
        const untyped = errors.filter((error) => isUntyped(text, error)).map(({ pointer }) => pointer);
        const isSaid = (error: ContentError): boolean =>
          html.includes(untyped.includes(error.pointer) ? 'Enter a number' : errorInWords(error)) ||
          (error.keyword === 'required' && html.includes(needed));
        expect(errors.filter((error) => !isSaid(error))).toEqual([]);
      }
    },
  );
});

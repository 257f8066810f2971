import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { pointerOf } from '@config-guardian/values';
import { Subject } from '../../api/subject';
import { applyEdits, insertItem, setValue } from '../../json/json-edits';
import {
  fieldOf,
  fieldsOf,
  findNearest,
  itemsOf,
  type JsonNode,
  kindOf,
  parseJson,
  type Path,
  textOf,
  valueOf,
} from '../../json/json-tree';
import { formatContentError } from './errors/format-error';
import { controlFor, Field } from './fields/field';
import { requiredHint } from './fields/field-frame';
import type { FieldProps } from './fields/field-props';
import {
  childSubschema,
  choicesIn,
  compileBundle,
  keywordsOf,
  type Subschema,
  subschemaForValue,
} from '../schema/subschema';
import { initialValue, isBlankNumber } from '../schema/initial-value';
import { type FormContextValue, FormProvider } from './form-context';
import { containsObjects, newItemKinds } from './fields/list-fields';
import { locateErrors } from './errors/locate-errors';
import { kindsToChoose } from '../schema/value-kinds';

/** The subset of the server's types that this suite needs. */
interface SampleSchema {
  readonly name: string;
  readonly text: string;
  readonly documents: readonly { readonly name: string; readonly text: string }[];
}
interface ContentError {
  readonly pointer: string;
  readonly keyword: string;
  readonly message: string;
}
interface ContentValidator {
  errorsIn(schema: string, contents: readonly string[]): Promise<readonly (readonly ContentError[])[]>;
  close(): Promise<void>;
}
const { ContentValidator, sampleSchemas } = jest.requireActual<{
  ContentValidator: new () => ContentValidator;
  sampleSchemas: () => SampleSchema[];
}>('../../../../../test/support/content/sample-schemas');
const { sampleUnlessNightly } = jest.requireActual<{
  sampleUnlessNightly: <Row>(rows: readonly Row[], isInSample: (row: Row) => boolean) => readonly Row[];
}>('../../../../../test/support/runner/cases');

const compile = (schema: unknown): Subschema => compileBundle({ root: schema as object, referencedSchemas: [] });

function rootOf(text: string): JsonNode {
  const { root } = parseJson(text);
  if (!root) throw new Error(`not JSON: ${text}`);
  return root;
}

/** Renders the form to HTML and collects its fields. */
function renderForm(root: JsonNode, subschema: Subschema, errors: readonly ContentError[] = []) {
  const fields: FieldProps[] = [];
  const RecordingField = (props: FieldProps) => {
    fields.push(props);
    return createElement(Field, props);
  };
  const tools: FormContextValue = {
    Field: RecordingField,
    edit: () => {
      throw new Error('Rendering the form must not edit the text.');
    },
    errors: new Subject(locateErrors(root, errors).byPointer),
    isReadOnly: false,
    history: { undo: jest.fn(), redo: jest.fn(), clearHistory: jest.fn() },
    incompleteFields: new Subject<ReadonlyMap<string, string>>(new Map()),
    justAdded: { pointer: undefined },
  };
  const renderField = (field: FieldProps): string =>
    renderToStaticMarkup(createElement(FormProvider, { value: tools }, createElement(RecordingField, field)));
  let html = renderField({ path: [], label: 'Value', json: root, subschema });
  // List entries start collapsed unless there is only one. Render the others too; they may contain nested lists.
  for (const { path, json, subschema: fieldSchema } of fields) {
    if (controlFor(json, fieldSchema) !== 'array' || !containsObjects(json) || itemsOf(json).length === 1) continue;
    const value = valueOf(json);
    const listSchema = subschemaForValue(fieldSchema, value);
    for (const [index, item] of itemsOf(json).entries())
      html += renderField({
        path: [...path, index],
        label: 'Entry',
        json: item,
        subschema: childSubschema(listSchema, index, value),
      });
  }
  return { fields, html };
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#x27': "'" };
const unescapeHtml = (html: string): string =>
  html.replace(/&(amp|lt|gt|quot|#x27);/g, (_all, name: string) => entities[name] ?? '');

/** The text of every scalar in a value. */
function scalarsOf(json: JsonNode): readonly string[] {
  const kind = kindOf(json);
  if (kind === 'object') return fieldsOf(json).flatMap(scalarsOf);
  if (kind === 'array') return itemsOf(json).flatMap(scalarsOf);
  return [kind === 'string' ? String(json.node.value) : textOf(json)];
}

/** The values displayed by the controls in the HTML. */
function displayedValues(html: string): readonly string[] {
  const controls = html.matchAll(/<input\b[^>]*>|<select\b.*?<\/select>|<textarea\b[^>]*>(.*?)<\/textarea>/gs);
  return [...controls].flatMap(([control, lines]) => {
    if (control.includes('type="search"') || control.includes('class="type"')) return [];
    const value = unescapeHtml(/ value="([^"]*)"/.exec(control)?.[1] ?? '');
    if (control.startsWith('<select'))
      return scalarsOf(rootOf(unescapeHtml(/<option(?=[^>]* selected)[^>]* value="([^"]*)"/.exec(control)?.[1] ?? '')));
    if (lines !== undefined) {
      const text = unescapeHtml(lines).replace(/^\n/, '');
      return control.includes('class="code"') ? scalarsOf(rootOf(text)) : text;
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
  const changeAt = (path: Path, value: string): Change => ({
    path,
    value,
    text: applyEdits(text, setValue(text, path, value)),
  });
  return fields.flatMap(({ path, json, subschema }) => {
    const choices = choicesIn(subschema);
    if (choices) return choices.map((choice) => changeAt(path, choice.text));
    const fieldSchema = subschemaForValue(subschema, valueOf(json));
    if (kindOf(json) === 'array') {
      const items = itemsOf(json);
      const itemPath = [...path, items.length];
      return newItemKinds(fieldSchema, items).map(({ initial }) => ({
        path: itemPath,
        value: initial,
        text: applyEdits(text, insertItem(text, itemPath, initial)),
      }));
    }
    if (kindOf(json) !== 'object') return [];
    const absent = Object.keys(keywordsOf(fieldSchema).properties ?? {}).filter((name) => !fieldOf(json, name));
    return absent.flatMap((name) => {
      const childSchema = childSubschema(fieldSchema, name, {});
      const initial = isBlankNumber(childSchema)
        ? []
        : kindsToChoose(childSchema).map(({ initial }) => changeAt([...path, name], initial));
      return [...initial, changeAt([...path, name], initialValue(childSchema))];
    });
  });
}

/**
 * Keywords that need user input to satisfy, so the form shows their errors on the field. One such error is enough to
 * explain a rejection, because the node reports the errors of every alternative.
 */
const needsUserInput = /^(?:pattern|format|minLength|minProperties|required|not|contains|uniqueItems|dependent.*)$/;
/** Whether the error is for an empty number field, which has its own message. */
const isEmptyNumberError = (text: string, { pointer, message }: ContentError): boolean =>
  /^must be (integer|number)/.test(message) && textOf(findNearest(rootOf(text), pointer).json) === '""';
/** The keyword that fails when an added field is mutually exclusive with another. */
const exclusionKeyword = /^oneOf$/;

describe('the form for the schema', () => {
  const validator = new ContentValidator();
  afterAll(() => validator.close());

  // Each rejected edit renders the whole form again, which takes seconds for these schemas.
  const large = ['all-contributors', 'appsettings', 'dependabot-2.0', 'evidence-bundle'];
  const schemas = sampleUnlessNightly(sampleSchemas(), ({ name }) => !large.includes(name));

  it.each(schemas.map((schema) => [schema.name, schema] as const))('%s', async (_name, { text: schema, documents }) => {
    const subschema = compile(JSON.parse(schema));
    const changes = new Map<string, Change>();
    for (const { name, text } of documents) {
      const root = rootOf(text);
      const { fields, html } = renderForm(root, subschema);
      expect([name, ...displayedValues(html)].sort()).toEqual([name, ...scalarsOf(root)].sort());
      for (const change of changesOf(text, fields)) {
        // Try each edit only once: list items are alike, and so is the same field in different documents.
        const normalizedPointer = pointerOf(change.path).replace(/\/\d+(?=\/|$)/g, '/0');
        changes.set(`${normalizedPointer} ${change.value}`, change);
      }
    }
    const candidates = [...changes.values()];
    const results = await validator.errorsIn(
      schema,
      candidates.map(({ text }) => text),
    );
    const rejected = candidates.flatMap(({ path, text }, n) =>
      results[n]?.length ? [{ path, text, errors: results[n] }] : [],
    );
    const unexpected = rejected.filter(
      ({ text, errors }) =>
        !errors.some((error) => needsUserInput.test(error.keyword) || isEmptyNumberError(text, error)) &&
        !errors.every(({ keyword }) => exclusionKeyword.test(keyword)),
    );
    expect(unexpected.map(({ path, errors }) => [pointerOf(path), ...errors])).toEqual([]);
    for (const { text, errors } of rejected) {
      const html = unescapeHtml(renderForm(rootOf(text), subschema, errors).html);
      // An empty number field shows one message for the errors of all alternatives.
      const emptyNumbers = errors.filter((error) => isEmptyNumberError(text, error)).map(({ pointer }) => pointer);
      const isDisplayed = (error: ContentError): boolean =>
        html.includes(emptyNumbers.includes(error.pointer) ? 'Enter a number' : formatContentError(error)) ||
        (error.keyword === 'required' && html.includes(requiredHint));
      expect(errors.filter((error) => !isDisplayed(error))).toEqual([]);
    }
  });
});

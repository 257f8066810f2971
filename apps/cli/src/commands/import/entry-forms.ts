// Schemas and running agents depend on the form of each Consul key or ConfigMap entry, so later imports keep it.
import { isJsonObject } from '@config-guardian/values';
import { FormatError } from '../../files/file-format';
import { fileFormats } from '../../files/file-formats';
import { importFolderName } from '../gitops/plan/proposed-schemas';

export const formsName = `${importFolderName}/forms.json`;

/** `value` is a plain value with a guessed type, and `string` one that is always a string. The others are documents. */
const entryForms = ['value', 'string', 'json', 'yaml', 'properties', 'text'] as const;

export type EntryForm = (typeof entryForms)[number];

/** By the entry's path in the source. */
export type EntryForms = ReadonlyMap<string, EntryForm>;

export function parseForms(text: string): EntryForms {
  const forms = fileFormats.json.read(text);
  if (!isJsonObject(forms)) throw new FormatError('Expected an object.');
  return new Map(
    Object.entries(forms).map(([source, name]) => {
      const form = entryForms.find((candidate) => candidate === name);
      if (!form) throw new FormatError(`The form of ${source} must be one of ${entryForms.join(', ')}.`);
      return [source, form];
    }),
  );
}

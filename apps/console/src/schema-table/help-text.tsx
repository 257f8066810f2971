import { useForm } from '../form/form-context';
import { fieldOf } from '../json/json-tree';
import type { Rule } from './rule';
import { setKeyword } from './rule-edits';

/** Edits a field's `description`, which the form shows as help text. */
export function HelpText({ rule: { path, json }, name }: { readonly rule: Rule; readonly name: string }) {
  const { edit, isReadOnly } = useForm();
  const description = fieldOf(json, 'description')?.node.value as unknown;
  const value = typeof description === 'string' ? description : '';
  // Browsers convert all line breaks to `\n`.
  const lineBreak = value.includes('\r\n') ? '\r\n' : '\n';
  const write = (text: string): void =>
    edit(setKeyword(path, 'description', text === '' ? undefined : JSON.stringify(text.replaceAll('\n', lineBreak))));
  return (
    <textarea
      dir="auto"
      rows={1}
      aria-label={`Help text for ${name}`}
      placeholder={isReadOnly ? undefined : 'Help text'}
      readOnly={isReadOnly}
      data-empty={value === '' || undefined}
      value={value.replace(/\r\n?/g, '\n')}
      onChange={({ currentTarget }) => write(currentTarget.value)}
    />
  );
}

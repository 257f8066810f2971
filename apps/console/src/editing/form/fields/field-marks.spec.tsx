/** @jest-environment ./apps/console/test/browser.cjs */
import { parseStored } from '@config-guardian/values';
import { screen } from '@testing-library/react';
import { renderPage } from '../../../../test/render-page';
import { Subject, useSubject } from '../../../api/subject';
import { EditedDocument } from '../../document/edited-document';
import { compact } from '../../../json/json-tree';
import { type Annotations, AnnotationsContext, describeValue } from '../annotations';
import { ConfigForm } from '../config-form';
import type { ErrorsByPointer } from '../form-context';

function renderForm(published: string, draft: string, facts: Partial<Annotations> = {}, isReadOnly = false) {
  const document = new EditedDocument(draft);
  const errors = new Subject<ErrorsByPointer>(new Map());
  const annotations = {
    published: parseStored(published),
    overrides: [],
    behindBase: [],
    requests: [],
    environments: [],
    ...facts,
  };
  function Form() {
    const { root } = useSubject(document.view).parsed;
    return root && <ConfigForm {...{ document, root, errors, isReadOnly }} schema={undefined} />;
  }
  const { user } = renderPage(
    <AnnotationsContext value={annotations}>
      <Form />
    </AnnotationsContext>,
  );
  return async (name: RegExp): Promise<string> => {
    await user.click(screen.getByRole('button', { name }));
    return compact(document.text);
  };
}

describe('the marks of a field', () => {
  it.each([
    ['a large number', '{"a":9223372036854775807,"b":1.0}', '{"a":9223372036854775806,"b":1.0}'],
    ['a nested field', '{"a/b":{"c":1.0}}', '{"a/b":{"c":1}}'],
    ['a removed object', '{"a":{"b":null}}', '{}'],
    ['an added object', '{}', '{"a":{"b":1}}'],
    ['a list whose items moved', '{"a":[1,2,3]}', '{"a":[2,3]}'],
    ['the type of the whole config', 'null', '{"a":1}'],
  ])('revert %s exactly, with a single button', async (_name, published, draft) => {
    expect(await renderForm(published, draft)(/^Revert/)).toBe(published);
    expect(screen.queryByText('Revert')).toBeNull();
    expect(document.activeElement?.closest('.form')).toBeTruthy();
  });

  it.each([
    ['{"a":1,"ab":2}', '/ab', '2.50', '{"a":1,"ab":2.50}'],
    ['{"a":1}', '/a', undefined, '{}'],
    ['{}', '/a', 'null', '{"a":null}'],
  ])('reset the override in %s', async (text, pointer, baseText, expected) => {
    expect(await renderForm(text, text, { overrides: [{ pointer, baseText }] })(/^Reset to base/)).toBe(expected);
    expect(screen.queryByText('Override')).toBeNull();
  });

  it('reset an overridden secret reference after it was edited into a string', async () => {
    const overrides = [{ pointer: '/a/$secret', baseText: '"test"' }];
    const click = renderForm('{"a":{"$secret":"live"}}', '{"a":""}', { overrides });
    expect(await click(/^Reset to base/)).toBe('{"a":{"$secret":"test"}}');
  });

  it('have no buttons for a viewer', () => {
    renderForm('{"a":1}', '{"a":1}', { overrides: [{ pointer: '/a', baseText: '2' }] }, true);
    expect([screen.queryAllByText('Override').length, screen.queryAllByRole('button').length]).toEqual([1, 0]);
  });

  it('highlight the values that differ elsewhere, including fields that only exist there', () => {
    const content = { same: 1, type: '5', extra: null };
    const text = '{"same":1,"type":5,"own":true}';
    renderForm(text, text, {
      environments: [{ id: 's', name: 'staging', status: 'loaded', content, isPlainData: false }],
    });
    expect([...document.querySelectorAll('[data-differs]')].map((cell) => cell.textContent)).toEqual([
      '"5"',
      'not set',
      'null',
    ]);
  });

  it('do not describe plain data as a template', () => {
    expect([false, true].map((isPlain) => describeValue({ $template: 'a\nb' }, isPlain))).toEqual([
      'template 2 lines',
      '1 field',
    ]);
  });
});

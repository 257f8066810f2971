import { canonicalText } from '@config-guardian/values';
import { readToml } from '@config-guardian/values/formats';
import { parse as parseYaml } from 'yaml';
import * as fc from 'fast-check';
import { applyFilter, createPlaceholderLookup, resolveTemplates } from './templates';

const anyText = fc.string({
  unit: fc.oneof(fc.string({ unit: 'binary', maxLength: 1 }), fc.constantFrom(...`"'\\<&\n$!*(`)),
});
const resolve = (content: unknown, value: string): unknown =>
  JSON.parse(
    resolveTemplates(
      JSON.stringify(content),
      createPlaceholderLookup(() => value),
    ),
  );

describe('filters', () => {
  it('are reversible, and leave no character that could end the surrounding syntax', async () => {
    await fc.assert(
      fc.property(anyText, (value) => {
        expect(applyFilter(value, 'url')).toMatch(/^[\w.~%-]*$/);
        expect(decodeURIComponent(applyFilter(value, 'url'))).toBe(value);
        expect(JSON.parse(`"${applyFilter(value, 'json')}"`)).toBe(value);
        expect(Buffer.from(applyFilter(value, 'base64'), 'base64').toString()).toBe(value);
      }),
    );
    expect(applyFilter(`<a b="c" d='&amp;'>\r\n\tü`, 'xml')).toBe(
      '&lt;a b=&quot;c&quot; d=&#39;&amp;amp;&#39;&gt;&#13;&#10;&#9;ü',
    );
  });
});

describe('templates', () => {
  it.each(['ab #cd', '-----BEGIN KEY-----\nab+/=\n-----END KEY-----\n', 'a: "b"\\\t\r\nü'])(
    'put %j into quoted YAML and TOML with the json filter',
    (password) => {
      const render = (start: string) => resolve({ $template: `${start} "{{secret pw | json}}"\n` }, password) as string;
      expect(parseYaml(render('password:'))).toEqual({ password });
      expect(readToml(render('password ='))).toEqual({ password });
    },
  );

  it('insert any value between any texts', async () => {
    await fc.assert(
      fc.property(anyText, anyText, (text, value) => {
        expect(resolve([{ $template: `${text} {{secret a}} ${text}` }], value)).toEqual([`${text} ${value} ${text}`]);
      }),
    );
  });

  it('keep other braces, and turn the escape into text', () => {
    expect(resolve({ $template: '{{ .Name }} {{"{{secret"}} a}}' }, 'x')).toBe('{{ .Name }} {{secret a}}');
  });

  it('are not found in strings, or in objects with other fields', () => {
    const template = { $template: '{{secret a}}' };
    const content = [canonicalText(template), { ...template, other: 1 }, { other: '{', ...template }, { $template: 1 }];
    expect(resolve(content, 'x')).toEqual(content);
  });
});

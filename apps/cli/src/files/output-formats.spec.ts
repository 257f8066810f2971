import { type OutputFormat, outputFormats, parseOutputPath } from './output-formats';

function write(format: OutputFormat, value: unknown): readonly string[] {
  const warnings: string[] = [];
  const text = outputFormats[format](JSON.stringify(value), (warning) => warnings.push(warning));
  return [text, ...warnings];
}

describe('parseOutputPath', () => {
  it.each([
    ['db.env:sh', 'db.env', 'sh'],
    ['app.YML', 'app.YML', 'yaml'],
    ['/etc/.env.production', '/etc/.env.production', 'env'],
    ['.env.json', '.env.json', 'json'],
    ['run.sh', 'run.sh', 'text'],
    ['sites/default', 'sites/default', 'text'],
    ['C:\\shop\\app.json', 'C:\\shop\\app.json', 'json'],
    ['C:app.json', 'C:app.json', 'json'],
    ['C:\\shop\\app.properties:spring', 'C:\\shop\\app.properties', 'spring'],
    ['a:sh/b:sh.env', 'a:sh/b:sh.env', 'env'],
    ['a:b:text', 'a:b', 'text'],
  ])('reads %s', (input, path, format) => expect(parseOutputPath(input)).toEqual({ path, format }));

  it.each(['db.env:bash', 'db.env:constructor', ':sh'])('rejects %s', (input) =>
    expect(parseOutputPath(input)).toBeUndefined(),
  );
});

describe('outputFormats', () => {
  const variables = { A: "it's$5", B: 'p$ss${x}w0rd', 'log-level': 'info', 'x y': 1 };
  const invalid = 'Skipped fields because their names are invalid: /x y';

  it.each([
    ['sh', ["A='it'\\''s$5'\nB='p$ss${x}w0rd'\n", `${invalid}, /log-level.`]],
    ['dotenv', ['A="it\'s$5"\nB="p$ss${:-$}{x}w0rd"\nlog-level=info\n', `${invalid}.`]],
    ['docker', ["A=it's$5\nB=p$ss${x}w0rd\nlog-level=info\n", `${invalid}.`]],
  ] as const)('writes variables for %s', (format, expected) => expect(write(format, variables)).toEqual(expected));

  it('names the fields, but not the values, on which the readers of a .env file differ', () => {
    const [text, ...warnings] = write('env', variables);
    expect(text).toBe("A='it'\\''s$5'\nB='p$ss${x}w0rd'\nlog-level=info\n");
    expect(warnings.map((warning) => warning.replace(/ \(append.*\)/, ''))).toEqual([
      `${invalid}.`,
      'A shell fails on these names: /log-level.',
      'Only a shell reads these values correctly: /A.',
      'python-dotenv may change these values: /B.',
      'Docker keeps the quotes around these values: /A, /B.',
    ]);
  });

  it('starts no line with a name inside a value that only a shell can read', () => {
    const [text] = write('env', { A: "'$\nPATH=.\rHOME=." });
    expect(text?.match(/^\w+/gm)).toEqual(['A']);
  });

  it('writes map keys in brackets for Spring, and lets the later of two values win', () => {
    const value = {
      'server.port': 1,
      routes: { '/api/v1.0': 'a', '[/b]': 'b' },
      'routes./c': 'c',
      server: { port: 2 },
    };
    expect(write('spring', value)).toEqual([
      'server.port=2\nroutes[/api/v1.0]=a\nroutes[/b]=b\nroutes[/c]=c\n',
      'Two values map to the property server.port. Using the later one.',
    ]);
  });

  it('omits an empty map only for Spring, which cannot bind an empty string to a map', () => {
    const value = { headers: {}, db: { options: {} }, hosts: [] };
    expect(write('spring', value)).toEqual(['hosts=\n']);
    expect(write('properties', value)).toEqual(['headers=\ndb.options=\nhosts=\n']);
  });

  it('quotes every YAML string that does not start like a word', () => {
    const quoted = ['80,443', ':8080', 'yEs', '0X1F', '2001-1-1', 'oﬀ', '30s'];
    const plain = ['info', 'two words', 'https://example.com/a', '/var/log', 'Zürich'];
    const lines = [...quoted.map((text) => `"${text}"`), ...plain].map((text) => `- ${text}\n`);
    expect(write('yaml', [...quoted, ...plain, '-----BEGIN\nend\n'])).toEqual([
      `${lines.join('')}- |\n  -----BEGIN\n  end\n`,
    ]);
  });

  it.each([
    ['text', { a: 'b' }, 'Only a string'],
    ['text', '\ud800', 'unpaired surrogate'],
    ['toml', { a: null }, '/a is null'],
    ['docker', { a: 'b\nPATH=.' }, '/a contains a line break'],
    ['docker', { a: 'é'.repeat(32_767) }, '/a is too long'],
    ['sh', { a: '\0' }, '/a contains a NUL'],
    ['spring', { a: { 'b]': 1 } }, 'unmatched bracket'],
  ] as const)('rejects a value that %s cannot represent (%#)', (format, value, message) =>
    expect(() => write(format, value)).toThrow(message),
  );
});

it('warns about TOML integers that do not fit in 64 bits', () => {
  const warn = jest.fn();
  outputFormats.toml('{"a":[9223372036854775807,9223372036854775808,-9223372036854775808,1e30]}', warn);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/^\/a\/1 .*64/)]]);
});

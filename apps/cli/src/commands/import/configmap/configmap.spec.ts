import type { JsonValue } from '@config-guardian/values';
import { toFolderFiles } from '../folder-files';
import { type ConfigMapOptions, convertConfigMaps } from './convert-configmaps';
import { parseManifests } from './manifests';
import { compareWithConfigMaps } from './verify-configmaps';

const configMap = (name: string, data: object, namespace = 'shop') => ({
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data,
});
const manifestsOf = (...items: readonly object[]) => parseManifests(JSON.stringify({ kind: 'List', items }), 'default');
const contentsOf = (items: readonly object[], options: ConfigMapOptions = {}) =>
  Object.fromEntries(
    convertConfigMaps(manifestsOf(...items), options).configs.map(({ key, content }) => [key, content]),
  );

describe('parseManifests', () => {
  const items = [configMap('a', { A: '1' }), configMap('b', {})];
  const documents = items.map((item) => JSON.stringify(item, null, '\t'));

  it.each([
    ['YAML documents', `---\n# empty\n---\n${documents.join('\n---\n')}\n---\n`],
    ['JSON documents', documents.join('\n')],
    ['an array', JSON.stringify(items)],
    [
      "the API's list",
      JSON.stringify({ kind: 'ConfigMapList', items: items.map(({ metadata, data }) => ({ metadata, data })) }),
    ],
  ])('reads %s like a list', (_, text) => {
    expect(parseManifests(text, 'default')).toEqual(manifestsOf(...items));
    expect(parseManifests(text, 'default').map(({ name }) => name)).toEqual(['a', 'b']);
  });

  const head = 'kind: ConfigMap\nmetadata: {name: a}\n';

  it('reads the strings that kubectl leaves unquoted', () => {
    const [manifest] = parseManifests(
      `${head}data:\n  COMMIT: 7204e999\n  M: <<\n  EMPTY:\nbinaryData: null\n`,
      'default',
    );

    expect([...(manifest?.entries ?? [])]).toEqual([
      ['COMMIT', '7204e999'],
      ['M', '<<'],
      ['EMPTY', ''],
    ]);
  });

  it.each([
    ['apiVersion: v1\nitems:\n- data: {}\n', 1, 'Is the file complete?'],
    [`${head}data:\n  app.yaml: {b: 1}\n`, 4, 'data.app.yaml of a must be a string'],
    [`${head}data:\n  A: a\n  A: b\n`, 5, 'duplicate key'],
    [`${head}binaryData:\n  a: "?"\n`, 4, 'not Base64'],
    [`${head}---\n${head}`, 4, 'default/a appears twice'],
    ['kind: ConfigMap\nmetadata: {}\n', 2, 'metadata.name'],
    ['kind: Secret\nstringData:\n  a: "hunter\\2"\n', 3, 'Invalid YAML or JSON at column 13: bad dq escape.'],
  ])('rejects %j at line %d', (text, line, message) => {
    expect(() => parseManifests(text, 'default')).toThrow(
      expect.objectContaining({ line, message: expect.stringContaining(message) as string }) as Error,
    );
  });
});

describe('convertConfigMaps', () => {
  it('warns about unsafe variables, and names the flag that delivers them', () => {
    const { notes } = convertConfigMaps(manifestsOf(configMap('web', { JAVA_OPTS: '-Xmx1g', PORT: '80' })), {});

    expect(notes).toMatchObject([
      { kind: 'warning', subject: 'shop/web/JAVA_OPTS' },
      { message: expect.stringMatching(/--keep-env --allow-env JAVA_OPTS /) as string },
    ]);
  });

  it('proposes a schema that lets a number become a string', () => {
    const [config] = convertConfigMaps(manifestsOf(configMap('web', { TIMEOUT: '30' })), {}).configs;

    expect(config?.schema).toMatchObject({ properties: { TIMEOUT: { type: ['string', 'number', 'boolean'] } } });
  });

  it('makes one config of the variables, and one of each file', () => {
    const variables = { CERT: 'a\nb', RELEASE: '1.10', 'api.url': 'http://a/' };
    const data = {
      ...variables,
      PORT: '80',
      'log.json': 'true',
      'app.json': '{"a":1}',
      'site.conf': 'listen 80;',
      'flags.yaml': 'a: off\n',
    };

    expect(contentsOf([{ ...configMap('web', data), binaryData: { motd: 'aGk=', logo: '/w==' } }])).toEqual({
      web: { ...variables, PORT: 80, 'log.json': true },
      'web.app': { a: 1 },
      'web.site.conf': 'listen 80;',
      'web.flags.yaml': 'a: off\n',
      'web.motd': 'hi',
    });
  });

  it('puts the namespace into the key only if there are several', () => {
    const items = [
      configMap('web', { A: 'a' }),
      configMap('web', { A: 'b' }, 'test'),
      configMap('kube-root-ca.crt', { 'ca.crt': 'a\n' }, 'other'),
    ];

    expect(contentsOf(items)).toEqual({ 'shop.web': { A: 'a' }, 'test.web': { A: 'b' } });
    expect(contentsOf(items, { namespace: 'test' })).toEqual({ web: { A: 'b' } });
    expect(contentsOf(items, { exclude: ['test/web'] })).toEqual({ web: { A: 'a' } });
  });

  it('reports a Secret, and writes none of its data', () => {
    const secret = {
      kind: 'Secret',
      metadata: { name: 'db' },
      data: { a: 'aHVudGVyMg==' },
      stringData: { b: 'hunter2' },
    };
    const { files } = toFolderFiles(
      'configmap',
      convertConfigMaps(manifestsOf(secret, configMap('web', { A: 'a' })), {}),
    );
    const written = [...files.values()].join('');

    expect(written).toContain('`Secret default/db`: Secrets are never written');
    expect(written).not.toMatch(/hunter2|aHVudGVyMg/);
  });
});

describe('compareWithConfigMaps', () => {
  const web = configMap('web', { A: '1', B: '2', 'app.json': '{"a":1}', 'site.conf': 'a;\n' });
  const result = convertConfigMaps(manifestsOf(web), {});
  const compare = (items: readonly object[], changes: Readonly<Record<string, JsonValue>>) =>
    compareWithConfigMaps(
      manifestsOf(...items),
      new Map(Object.entries({ ...contentsOf([web]), ...changes })),
      result,
      {},
    );

  it('accepts what was imported', () => expect(compare([web], {})).toEqual({ count: 4, differences: [] }));

  it('finds changed values, and entries on one side only', () => {
    const changes = { web: { A: 2, C: 3 }, 'web.app': { a: '1' }, 'web.site.conf': {} };

    expect(
      compare([web, configMap('new', { A: '1' })], changes).differences.map(({ kind, path }) => `${kind} ${path}`),
    ).toEqual([
      'missing shop/new/A',
      'changed shop/web/A',
      'missing shop/web/B',
      'extra shop/web/C',
      'changed shop/web/app.json',
      'missing shop/web/site.conf',
    ]);
  });
});

it('keeps variables and files in their configs when it imports again', () => {
  const manifestsOf = (data: Readonly<Record<string, string>>) =>
    parseManifests(JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' }, data }), 'default');
  const { entryForms, forms } = convertConfigMaps(manifestsOf({ motd: 'a', hosts: 'a\nb', 'app.yaml': 'a: 1\n' }), {});
  const reimport = (yaml: string) =>
    convertConfigMaps(manifestsOf({ motd: 'a\nb', hosts: 'a', 'app.yaml': yaml }), {}, undefined, entryForms);

  expect(reimport('a: 2\n').forms).toEqual(forms);
  expect(() => reimport('a: off\n')).toThrow('default/web/app.yaml was imported as yaml');
});

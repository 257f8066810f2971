import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { findSecretReferences, jsonText } from '@config-guardian/values';
import { flattenProperties } from '@config-guardian/protocols';
import { toFolderFiles } from '../folder-files';
import type { ImportResult } from '../import-result';
import { convertRepository } from './convert-repository';
import { readProfileGroups } from './profile-groups';
import { nestProperties } from './properties';
import { listRequests } from './requests';

let directory: string;
beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), 'spring-repository-'))));
afterEach(() => rmSync(directory, { recursive: true }));

function convert(files: Readonly<Record<string, string | Buffer>>, searchPaths?: readonly string[], ciphers?: string) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  const result = convertRepository(directory, searchPaths, ciphers);
  return {
    ...result,
    contents: Object.fromEntries(result.configs.map(({ key, content }) => [key, content])),
    report: result.notes.map(({ kind, subject, message }) => `${kind} ${subject}: ${message}`).join('\n'),
  };
}

const on = (profile: string): string => `---\nspring.config.activate.on-profile: ${profile}\n`;

describe('the conversion of a Spring config repository', () => {
  it('splits documents by the current and the older profile property', () => {
    const { contents } = convert({
      'a.yml': `x: 1\n${on('dev, test')}x: 2\n---\nspring:\n  profiles: [old]\nx: 3\n`,
      'b.properties': 'x=1\n!---\nspring.profiles=dev\nx=2\n',
    });
    expect(contents).toEqual({
      a: { x: 1 },
      'a.on.dev': { x: 2 },
      'a.on.test': { x: 2 },
      'a.on.old': { x: 3 },
      b: { x: '1' },
      'b.on.dev': { x: '2' },
    });
  });

  it('gives a logger the same path with and without its parent logger', () => {
    const { contents, configs } = convert({
      'a.yml': 'logging.level:\n  # Noisy\n  com:\n    acme.db: WARN\n',
      'b.yml': 'logging.level: {com.acme: INFO, com.acme.db: WARN}\n',
    });
    expect(contents).toEqual({
      a: { logging: { level: { 'com.acme.db': 'WARN' } } },
      b: { logging: { level: { 'com.acme': 'INFO', 'com.acme.db': 'WARN' } } },
    });
    expect(configs[0]?.original).toContain('    # Noisy\n    com.acme.db:');
  });

  it.each([
    [on('"!prod"'), 'profile expression "!prod"'],
    [on('a & b'), 'profile expression "a & b"'],
    ['---\nspring.config.activate.on-cloud-platform: kubernetes\n', 'cloud platform kubernetes'],
  ])('reports a document that starts with %j as not imported', (start, reason) => {
    const { contents, report } = convert({ 'a.yml': `x: 1\n${start}x: 2\n` });
    expect(contents).toEqual({ a: { x: 1 } });
    expect(report).toMatch(new RegExp(`^skipped a.yml:3: .*${reason}`, 'm'));
  });

  it('lists the values that Spring reads in another notation, without the values', () => {
    const { contents, report } = convert({ 'a.yml': 'cache: off\nmode: 0644\nversion: 1.10\nport: 80\n' });
    expect(jsonText(contents)).toBe('{"a":{"cache":false,"mode":420,"version":1.1,"port":80}}');
    expect(report.match(/a.yml:\d: Spring reads \w+/g)).toEqual([
      'a.yml:1: Spring reads cache',
      'a.yml:2: Spring reads mode',
      'a.yml:3: Spring reads version',
    ]);
    expect(report).not.toMatch(/0644|420/);
  });

  it('replaces a list as a whole, but merges a map with numeric keys', () => {
    const { contents } = convert({
      'a.yml': 'list: [a, b, c]\ncommas: [a, b]\npages: {404: x}\n',
      'a.properties': 'list[0]=d\ncommas=e,f\npages[500]=y\n',
    });
    expect(contents).toEqual({ a: { list: ['d'], commas: 'e,f', pages: { '[404]': 'x', '[500]': 'y' } } });
  });

  it('orders the entries of a merged map as Spring binds them, those of the higher source first', () => {
    const { contents } = convert({ 'a.yml': 'routes: {rest: /**}', 'a.properties': 'routes.news=/news/**' });
    expect(jsonText(contents)).toBe('{"a":{"routes":{"news":"/news/**","rest":"/**"}}}');
  });

  it('warns only about integer keys that lose their order', () => {
    const { report } = convert({ 'a.yml': 'x: {"500": a, "404": b}\ny: {"404": a, "500": b}\nz: {500: a, 404: b}' });
    expect(report.match(/(?<=^warning a: The integer keys of )\w+/gm)).toEqual(['x']);
  });

  it('gives other spellings of a name the winning value, except inside brackets', () => {
    const { contents } = convert({
      'a.yml': `max-size: 1\nallowed-origins: [a, b]\nmap: {"[a-b]": 1}\n${on('p')}max_size: 2`,
      'a.properties': 'maxSize=3\nallowedOrigins[0]=z\nmap[aB]=2',
    });
    expect(contents).toEqual({
      a: {
        maxSize: '3',
        'max-size': '3',
        allowedOrigins: ['z'],
        'allowed-origins': ['z'],
        map: { '[aB]': '2', '[a-b]': 1 },
      },
      'a.on.p': { max_size: 2 },
    });
  });

  // Spring Boot 3.5 binds these entries, in this order, from the two files.
  it('keeps map keys that differ only by dashes', () => {
    const { contents } = convert({
      'a.yml': 'map: {ab: low}\nroutes: {users: {path: /low}}',
      'a.properties': 'map.a-b=high\nroutes.user-s.path=/high',
    });
    expect(jsonText(contents)).toBe(
      '{"a":{"map":{"a-b":"high","ab":"high"},"routes":{"user-s":{"path":"/high"},"users":{"path":"/high"}}}}',
    );
  });

  it('gives another spelling a whole list, and the same secret', () => {
    const { contents } = convert({
      'a.yml':
        'a-b: [1, 2]\nc-d: 1,2\ne: [{f-g: 1}]\nmy-key: old\n---\naB: 3,4\ncD: [3]\ne: [{fG: 2}]\nmyKey: "{cipher}01"',
    });
    const secret = { $secret: 'a.myKey' };
    expect(contents).toEqual({
      a: { aB: '3,4', 'a-b': '3,4', cD: [3], 'c-d': [3], e: [{ fG: 2 }], myKey: secret, 'my-key': secret },
    });
  });

  it('keeps comments above their fields', () => {
    const { configs } = convert({
      'a.yml': '# Top\ndb.url: "x#y" # Trailing\ndb:\n  # Inner\n  hosts:\n    # Item\n    - a\n',
      'b.properties': '! Port\nserver.port=80\n',
    });
    expect(configs.map(({ original }) => original)).toEqual([
      'db:\n  # Top\n  # Trailing\n  url: x#y\n  # Inner\n  hosts:\n    # Item\n    - a\n',
      'server:\n  # Port\n  port: "80"\n',
    ]);
  });

  it.each([
    ['utf8', '# Größe ✅ voilà'],
    ['latin1', '# Größe'],
  ] as const)('keeps a %s comment in properties readable, without a warning', (encoding, comment) => {
    const { configs, report } = convert({ 'a.properties': Buffer.from(`${comment}\nsize=big\n`, encoding) });
    expect(configs[0]?.original).toBe(`${comment}\nsize: big\n`);
    expect(report).not.toContain('garbled');
  });

  it('names every file that Spring rejects, with its line', () => {
    const files = {
      'alias.yml': 'a: &a 1\n---\nb: *a\n',
      'duplicate.yml': 'a: 1\nb: 2\na: 3\n',
      'escape.properties': 'a=1\nb=\\u12\n',
      'latin.yml': Buffer.from('a: \xfc\n', 'latin1'),
      'maven.yml': 'a: 1\nb: @version@\n',
      'tag.yml': 'a: 1\npassword: !hunter2\n',
    };
    for (const location of [
      'alias.yml:3',
      'duplicate.yml:3',
      'escape.properties:2',
      'latin.yml',
      'maven.yml:2',
      'tag.yml:2',
    ])
      expect(() => convert(files)).toThrow(location);
    expect(() => convert(files)).not.toThrow('hunter2');
  });

  it('rejects aliases that expand without bound', () => {
    const levels = Array.from({ length: 9 }, (_, n) => `l${n + 1}: &l${n + 1} [${`*l${n},`.repeat(9)}]\n`);
    expect(() => convert({ 'a.yml': `l0: &l0 {}\n${levels.join('')}` })).toThrow('aliases expanded');
  });

  it.each([
    ['a.properties', 'x=1\n#---\n# Docker\ny=2\n', 'a.properties:2: Spring does not start a new document'],
    ['a.properties', 'x=1\ny=ü\n', 'a.properties:2: The file is UTF-8'],
    ['a.yml', 'spring.config.import: other.yml\n', 'a.yml:1: Config Guardian does not load'],
    ['a.yml', 'maxSize: 1\n---\nmax-size: 2\n', 'a: maxSize has the value of max-size'],
    ['a.yml', `${on('p')}x: 1\n${on('q')}x: 2\n`, 'must list q after p'],
    ['a.YML', 'x: 1\n', 'only lowercase extensions'],
    ['folder/a.yml', 'x: 1\n', 'pass --search-paths'],
    ['a.yml', 'version: "@project.version@"', 'Maven placeholder'],
  ])('warns about %s with %j', (path, text, warning) => {
    expect(convert({ [path]: text }).report).toMatch(new RegExp(`^warning .*${warning}`, 'm'));
  });

  it('imports text files, and reports the files that it leaves out', () => {
    symlinkSync(__filename, join(directory, 'outside.txt'));
    const { contents, report } = convert({
      '.git/config': '',
      'README.md': '# Configs',
      'license.yml': 'seats: 5',
      'configs/.import/report.md': '',
      'configs/earlier.yaml': 'x: 1',
      'keystore.jks': Buffer.from([0xfe, 0xed, 0]),
      'my app.yml': 'x: 1',
      'nginx/site.conf': 'listen ${port};\r\n',
    });
    expect(contents).toEqual({ license: { seats: 5 }, 'nginx__site.conf': 'listen ${port};\r\n' });
    expect(report.match(/(?<=^skipped )[^:]+/gm)).toEqual(['outside.txt', 'my app.yml', 'keystore.jks']);
  });

  describe('in the source of an application', () => {
    const resources = 'src/main/resources';
    const files = {
      'src/main/java/App.java': 'class App {}',
      [`${resources}/application.yml`]: 'x: root\ny: root\n',
      [`${resources}/config/application.yml`]: 'x: config\n',
      [`${resources}/config/application-dev.properties`]: 'x=dev\n',
      [`${resources}/config/liquibase/master.xml`]: '<databaseChangeLog/>',
      [`${resources}/messages.properties`]: 'hello=Hello\n',
      [`${resources}/shared/orders.yml`]: 'z: 1\n',
      [`${resources}/static/fonts/icons.svg`]: '<svg/>',
      [`${resources}/static/index.html`]: '<html/>',
    };
    const skippedIn = ({ notes }: ImportResult) =>
      notes.filter(({ kind }) => kind === 'skipped').map(({ subject }) => subject);

    it('imports only the files that Spring Boot loads from its resources, and lists the others', () => {
      convert(files);
      const result = convertRepository(join(directory, resources));
      expect(result.configs.map(({ key, content }) => [key, content])).toEqual([
        ['application', { x: 'config', y: 'root' }],
        ['application-dev', { x: 'dev' }],
      ]);
      expect(skippedIn(result)).toEqual(['config/liquibase/', 'messages.properties', 'shared/', 'static/']);
    });

    it('imports none of its sources, except from a search path', () => {
      expect(convert(files).report).toMatch(/^skipped src\/: .*pass src\/main\/resources/);
      expect(convert(files, [`${resources}/shared`]).contents).toEqual({ orders: { z: 1 } });
    });
  });

  it('lets the shared files of a later search path override an application', () => {
    const { contents } = convert(
      {
        'a.yml': 'x: a\ny: a\nz: a\n',
        'common/application.yml': `x: shared\n${on('dev')}y: shared\n`,
        'env/prod/a.yml': 'z: prod\n',
      },
      ['comm*', 'env/{profile}'],
    );
    expect(contents).toEqual({
      application: { x: 'shared' },
      'application.on.dev': { y: 'shared' },
      a: { y: 'a', z: 'a' },
      'a.on.dev': { y: 'shared' },
      'a.on.prod': { z: 'prod' },
    });
    expect(() => convert({}, ['typo'])).toThrow('No folder with files matches the search path typo');
  });

  it.each([
    ['{application},shared', { application: { x: 'shared', y: 'shared' }, a: { z: 'shared' } }],
    ['shared,{application}', { application: { x: 'shared', y: 'shared' }, a: { x: 'a', z: 'shared' } }],
  ])('gives every application the shared folder with the search paths %s', (searchPaths, expected) => {
    const files = { 'shared/application.yml': 'x: shared\ny: shared', 'shared/a.yml': 'z: shared', 'a/a.yml': 'x: a' };
    expect(convert(files, searchPaths.split(',')).contents).toEqual(expected);
  });

  it.each<[string, Record<string, string>]>([
    ['search path', { 'a.yml': `${on('prod')}host: prod-db`, 'shared/application.yml': 'host: localhost' }],
    ['document', { 'shared/a.yml': `${on('prod')}host: prod-db\n---\nhost: localhost` }],
  ])('keeps the value of a profile that a later %s sets without a profile', (_name, files) => {
    expect(convert(files, ['{application}', 'shared']).contents['a.on.prod']).toEqual({ host: 'prod-db' });
  });

  it('ranks a document that also names default like a plain one', () => {
    const { contents } = convert({
      'application.yml': `${on('dev')}x: dev\n${on('default, dev')}x: both\ny: both`,
      'a.yml': 'y: a\nz: a',
    });
    expect(contents['application.on.dev']).toEqual({ x: 'dev', y: 'both' });
    expect(contents['a.on.dev']).toEqual({ y: 'a' });
  });

  it('ranks the folders of profiles by the request, and gives every profile the folder default', () => {
    const files = { 'default/a.yml': 'y: 1', 'dev/application.yml': 'x: dev', 'eu/a.yml': 'x: eu' };
    const { contents, conflicts } = convert(files, ['{profile}']);
    expect(contents).toMatchObject({ a: { y: 1 }, 'a.on.dev': { x: 'dev' }, 'a.on.eu': { x: 'eu' } });
    expect(conflicts).toEqual([]);
  });

  it('keeps the included profiles of all merged documents', () => {
    const files = {
      'a.yml': 'spring.profiles.include: [p, q]',
      'shared/application.yml': 'spring.profiles.include: r',
    };
    expect(convert(files, ['shared']).contents['a']).toEqual({ spring: { profiles: { include: 'r,p,q' } } });
  });

  it('leaves the group of default to the client', () => {
    expect(convert({ 'a.yml': 'spring.profiles.group.default: local' }).contents['a']).toMatchObject({
      'config-guardian': { 'expand-default-profile': false },
    });
  });

  it.each(['', 'teams/'])('lets ** match no folder in %s**/{application}', (parent) => {
    const files = { [`${parent}a/application.yml`]: 'x: 1', [`${parent}x/y/b/application.yml`]: 'x: 2' };
    expect(convert(files, [`${parent}**/{application}`]).contents).toEqual({ a: { x: 1 }, b: { x: 2 } });
  });

  it('warns about a folder that may belong to an application or to a profile', () => {
    const { contents, report } = convert({ 'prod/application.yml': 'x: 1' }, ['{application}', '{profile}']);
    expect(contents).toEqual({ prod: { x: 1 } });
    expect(report).toMatch(/^warning \{profile\}: .* earlier search path: prod\./m);
  });

  it.each(['license', 'notice', 'changelog'])('imports the folder of an application named %s', (name) => {
    const files = {
      [`${name}/application.yml`]: 'x: 1',
      [`${name}/NOTICE`]: '',
      'node_modules/application.yml': 'x: 2',
    };
    expect(convert(files, ['{application}']).contents).toEqual({ [name]: { x: 1 } });
  });

  it('gives each encrypted value a secret of its own', () => {
    const { contents } = convert({ 'a.yml': `${on('p, q')}"x y": "{cipher}01"\nx-y: "{cipher}02"\n` });
    const names = [...findSecretReferences(contents)].map(({ name }) => name);
    expect(names).toEqual(['a.on.p.x-y', 'a.on.p.x-y-2', 'a.on.p.x-y', 'a.on.p.x-y-2']);
  });

  describe('when imported again', () => {
    let ciphers: string;
    beforeEach(() => void (ciphers = ''));

    function secretsOf(text: string): readonly string[] {
      // Git may convert the line endings.
      const { contents, extraFiles } = convert({ 'a.yml': text }, [], ciphers.replaceAll('\n', '\r\n'));
      ciphers = extraFiles?.['ciphers'] ?? '';
      expect(convert({}, [], ciphers)).toMatchObject({ contents, extraFiles });
      return [...findSecretReferences(contents)].map(({ name }) => name);
    }
    const tenants = (tokens: Readonly<Record<string, string>>): string =>
      `t: ${JSON.stringify(Object.entries(tokens).map(([name, token]) => ({ name, key: `{cipher}${token}` })))}`;

    it.each([
      ['different', '02', '03'],
      ['equal', '01', '01'],
    ])('moves secrets with list items that have %s ciphertexts', (_name, globex, first) => {
      expect(secretsOf(tenants({ acme: '01', globex }))).toEqual(['a.t.0.key', 'a.t.1.key']);
      expect(secretsOf(tenants({ first, acme: '01', globex }))).toEqual(['a.t.0.key-2', 'a.t.0.key', 'a.t.1.key']);
      expect(secretsOf(tenants({ globex }))).toEqual(['a.t.1.key']);
    });

    it('keeps a secret when its document gains a profile or is split, or its property is renamed', () => {
      const x = 'x: "{cipher}01"\n';
      secretsOf(on('p | q') + x);
      expect(secretsOf(on('ci | p | q') + x)).toEqual(['a.on.p.x', 'a.on.p.x', 'a.on.p.x']);
      expect(secretsOf(on('p') + x + on('q') + x)).toEqual(['a.on.p.x', 'a.on.p.x']);
      expect(secretsOf('z: "{cipher}01"')).toEqual(['a.on.p.x']);
    });

    it('never gives the name of one ciphertext to another, even after it was removed', () => {
      const values = ['{cipher}01', '{cipher}02', 'plain', '{cipher}03', '{cipher}01'];
      expect(values.flatMap((value) => secretsOf(`x: "${value}"`))).toEqual(['a.x', 'a.x-2', 'a.x-3', 'a.x']);
    });
  });

  it('leaves out an order of profiles that conflicts through a group', () => {
    const result = convert({
      'application.yml': 'spring.profiles.group.prod: [proddb]',
      'orders.yml': `${on('proddb')}x: 1\n${on('dev')}x: 2\n`,
      'orders-prod.yml': 'x: 3',
    });
    const lists = listRequests(result, []).map(({ profiles }) => profiles.join());
    expect(lists).toContain('prod,dev');
    expect(lists).not.toContain('dev,prod');
    expect(readProfileGroups(result.configs, 'orders').groupsOf('proddb')).toEqual(['prod']);
  });

  it('proposes no type for a log level, because OFF is a boolean', () => {
    const { files } = toFolderFiles('spring', convert({ 'a.yml': 'logging.level.sql: OFF\ncache: off\n' }));
    const schema: unknown = JSON.parse(String(files.get('.import/schemas/a.json')));
    expect(schema).toHaveProperty('properties.logging.properties.level.properties.sql', {});
    expect(schema).toHaveProperty('properties.cache', { type: 'boolean' });
  });

  it('explains the effect of a byte order mark in properties', () => {
    const { report } = convert({ 'a.properties': '\ufeffretries=3\n' });
    expect(report).toContain('a.properties:1: The file starts with a byte order mark');
    expect(report).not.toContain('garbled');
  });

  it('verifies each application with each profile, and with the profiles that interact', () => {
    const result = convert({
      'api-gateway.yml': 'x: 1',
      'orders.yml': `${on('p')}x: 1\n${on('q')}x: 2\n`,
      'orders-r.yml': `y: 1\n${on('p')}z: 1\n`,
    });
    const profilesOf = (name: string): readonly string[] =>
      listRequests(result, [['q', 'r']]).flatMap(({ application, profiles }) =>
        application === name ? profiles.join() : [],
      );
    expect(profilesOf('api-gateway')).toEqual(['default', 'r', 'p', 'q', 'q,r']);
    expect(profilesOf('orders')).toEqual(['default', 'r', 'p', 'q', 'r,p', 'p,q', 'q,r']);
    expect(profilesOf('orders-r')).toEqual([]);
  });

  it('nests any property names so that they flatten to the same names, and never to a secret reference', async () => {
    const piece = fc.constantFrom('a', 'b', '.', '.', '[0]', '[1]', '[a.b]', '[', ']', '.$secret', '__proto__');
    const name = fc.array(piece, { minLength: 1, maxLength: 5 }).map((pieces) => pieces.join(''));
    await fc.assert(
      fc.property(fc.uniqueArray(name), (names) => {
        const content = nestProperties(new Map(names.map((each) => [each, { value: each }])));
        expect(new Map(flattenProperties(content))).toEqual(new Map(names.map((each) => [each, each])));
        expect([...findSecretReferences(content)]).toEqual([]);
      }),
      { numRuns: 500 },
    );
  });
});

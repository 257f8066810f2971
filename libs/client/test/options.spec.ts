import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { connect } from '../src';
import { defaultInstanceName } from '../src/options/instance-name';
import { parseOptions } from '../src/options/options';

const valid = { urls: 'http://127.0.0.1:1', apiKey: 'cfg_x', app: 'shop' };

describe('options', () => {
  it.each([
    [{ url: 'http://127.0.0.1' }, 'Unknown option url. Valid options: urls, apiKey, app'],
    [{ urls: [] }, 'urls: expected at least one URL, such as http://127.0.0.1:8080, got []'],
    [{ urls: 'localhost:8080' }, 'urls: expected URLs such as https://cg-1.example.com:8080, got "localhost:8080"'],
    [{ app: undefined }, 'app: not set. Pass this option, or set CG_APP.'],
    [{ instance: 'ключ'.repeat(3) }, 'instance: expected a name of 1 to 64 bytes'],
    [{ keys: [] }, 'keys: expected a list of 1 to 200 config keys (omit it for the whole project), got []'],
    [
      { keys: ['a b'] },
      'keys: expected config keys made of ASCII letters, digits, dots, hyphens and underscores, got "a b"',
    ],
    [{ reportsApplied: 'yes' }, 'reportsApplied: expected true or false, got "yes"'],
    [{ waitMs: 0 }, 'waitMs: expected a number of milliseconds from 1 to 600000, got 0'],
    [{ defaults: { a: () => 1 } }, 'a: expected a JSON-serializable value'],
  ])('rejects %j with the expected form', async (overrides, message) => {
    await expect(connect({ ...valid, ...overrides } as typeof valid)).rejects.toThrow(message);
  });

  it.each([
    [null, 'It is not set. Check the name of the variable.'],
    ['', 'It is empty. Check the variable or file.'],
    ['\n', 'It is empty. Check the variable or file.'],
    [7, 'Got a value of type number.'],
    ['cgt_secret', 'Got an API token, which is for cg and the management API.'],
    ['Bearer cfg_secret', 'Remove the "Bearer" prefix.'],
    ['cfg_secret cfg_secret', 'It contains characters that an API key cannot have.'],
  ])('rejects the API key %j without printing it', async (apiKey, problem) => {
    const message = `apiKey: expected a project API key, which starts with cfg_, or a function that returns one. ${problem}`;
    await expect(connect({ ...valid, apiKey } as typeof valid)).rejects.toThrow(new Error(message));
    await expect(parseOptions({ ...valid, apiKey: () => apiKey as string }).apiKey()).rejects.toThrow(
      new Error(message),
    );
  });

  it('defaults the instance name to the host name', () => {
    expect([parseOptions(valid).instance, parseOptions({ ...valid, instance: 'one' }).instance]).toEqual([
      defaultInstanceName(hostname()),
      'one',
    ]);
  });

  it('adds one suffix for the whole process to the host name localhost, and to no other', () => {
    expect(defaultInstanceName('localhost')).toMatch(/^localhost-[0-9a-f]{8}$/);
    expect(defaultInstanceName('localhost')).toBe(defaultInstanceName('localhost'));
    expect(defaultInstanceName('web-1')).toBe('web-1');
  });

  describe('the TLS variables', () => {
    const secure = { ...valid, urls: 'https://127.0.0.1:1' };
    const setVariables = (variables: NodeJS.ProcessEnv): unknown => jest.replaceProperty(process, 'env', variables);
    afterEach(() => jest.restoreAllMocks());

    it('are ignored with the tls option, and without an HTTPS node', () => {
      setVariables({ CG_CA: '/missing.pem', CG_CERT: '/missing.pem' });
      expect(parseOptions({ ...secure, tls: { ca: 'mine' } }).tls()).toEqual({ ca: 'mine' });
      expect(parseOptions(valid).tls()).toEqual({});
    });

    it.each([
      ['/missing.pem', 'Cannot read the file that CG_CA names (ENOENT)'],
      ['/dev/null', 'The file that CG_CA names is empty'],
    ])('never fall back to the default CAs for %s', (path, message) => {
      setVariables({ CG_CA: path });
      expect(parseOptions(secure).tls).toThrow(new Error(message));
    });

    it('take the key from the file of the certificate by default', () => {
      setVariables({ CG_CERT: __filename });
      const text = readFileSync(__filename, 'utf8');
      expect(parseOptions(secure).tls()).toEqual({ cert: text, key: text });
    });
  });

  it('trims the trailing line break of a key read from a file', async () => {
    expect(await parseOptions({ ...valid, apiKey: () => 'cfg_y\n' }).apiKey()).toBe('cfg_y');
  });
});

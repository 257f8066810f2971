import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import type { LargeResponse } from './large-response';
import { ResponseCache, toSpringTarget } from './response-cache';

const aRow = (version: number) => ({ key: 'app', version, content: '{"port":80}', modIndex: version }) as ConfigEntity;

describe('ResponseCache', () => {
  it.each([
    ['plain', '{"key":"app","version":1,"content":{"port":80}}'],
    ['raw', '{"port":80}'],
  ] as const)('builds the %s response once per version of a config', (representation, text) => {
    const cache = new ResponseCache();
    const row = aRow(1);
    const first = cache.config(row, representation);
    expect(String(first.body)).toBe(text);
    expect(cache.config(row, representation)).toBe(first);
    const changed = cache.config(aRow(2), representation);
    expect(changed.etag).not.toBe(first.etag);
    expect(changed.body).not.toBe(first.body);
  });

  it("builds a project's response once per revision", () => {
    const cache = new ResponseCache();
    const rows = jest.fn(() => [aRow(1)]);
    const [revision, next] = [{}, {}];
    expect(cache.cachedProject(revision)).toBeUndefined();
    const first = cache.project(revision, '"1"', { index: 1 }, rows);
    expect(cache.project(revision, '"1"', { index: 1 }, rows)).toBe(first);
    expect(cache.cachedProject(revision)).toBe(first);
    expect(rows).toHaveBeenCalledTimes(1);
    expect(cache.project(next, '"2"', { index: 2 }, rows)).not.toBe(first);
  });

  it('rejects a Spring request without rendering it again, until one of its configs changes', () => {
    const cache = new ResponseCache();
    const target = toSpringTarget({ names: ['app'], profiles: ['default'] });
    const respond = (row: ConfigEntity) => cache.spring('shop', target, (key) => (key === 'app' ? row : undefined));
    const readContent = jest.fn(() => JSON.stringify({ ['n'.repeat(10_001)]: 1 }));
    const row = Object.defineProperty(aRow(1), 'content', { get: readContent });
    expect(() => respond(row)).toThrow('10,000 characters');
    expect(() => respond(row)).toThrow('10,000 characters');
    expect(readContent).toHaveBeenCalledTimes(1);
    expect(String(respond(aRow(2)).body)).toContain('{"port":80}');
  });

  it('uses a single buffer for up to 8 MiB of content, not counting the envelope', () => {
    const cache = new ResponseCache();
    const projectOf = (length: number) =>
      cache.project({}, '"1"', { index: 1 }, () => [{ ...aRow(1), content: '1'.repeat(length) }]);
    expect(projectOf(8 * 1024 ** 2)).toHaveProperty('body');
    expect(projectOf(8 * 1024 ** 2 + 1)).not.toHaveProperty('body');
  });

  it('lists the configs of a large project only once per revision', () => {
    const cache = new ResponseCache();
    const large = { ...aRow(1), content: JSON.stringify('x'.repeat(9 * 1024 ** 2)) };
    const rows = jest.fn(() => [large]);
    const revision = {};
    const first = cache.project(revision, '"1"', { index: 1 }, rows);
    expect(cache.project(revision, '"1"', { index: 1 }, rows)).toBe(first);
    expect(rows).toHaveBeenCalledTimes(1);
  });

  it('counts the cached bytes of large responses against the cache limit', () => {
    const cache = new ResponseCache();
    // 27 MiB as UTF-8, so only two of them fit into 64 MiB.
    const rows = [{ ...aRow(1), content: JSON.stringify('字'.repeat(9 * 1024 ** 2)) }];
    const revisions = [{}, {}, {}];
    const responseOf = (revision: object) => cache.project(revision, '"1"', { index: 1 }, () => rows) as LargeResponse;
    const responses = revisions.map((revision) => {
      const response = responseOf(revision);
      expect([...response.text()]).toHaveLength(1);
      return response;
    });
    // Check the newest first, because rebuilding an evicted response evicts another one.
    expect(responseOf(revisions[2]!)).toBe(responses[2]);
    expect(responseOf(revisions[1]!)).toBe(responses[1]);
    expect(responseOf(revisions[0]!)).not.toBe(responses[0]);
  });
});

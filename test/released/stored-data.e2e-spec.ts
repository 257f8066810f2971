import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { StreamEvent } from '../support/event-stream';
import { EventStream } from '../support/event-stream';
import { NodeProcess } from '../support/node-process';
import { temporaryDirectory } from '../support/postgres-directory';
import { chatWebhookPattern } from './compare-responses';
import { sendRequest, logInAll } from './recorded-requests';
import { Release } from './release';
import { releaseNames } from './release-names';

/** Enough for startup and all recorded requests on a busy machine. */
const timeoutMs = 240_000;

describe.each(releaseNames)('the data stored by release %s', (name) => {
  const release = new Release(name);
  const directory = temporaryDirectory();
  let node: NodeProcess | undefined;
  afterEach(() => node?.kill());
  afterAll(() => directory.remove());

  it(
    "loads completely from its data directory, and clients' ETags and indexes stay valid",
    async () => {
      const dataDir = join(directory.path, 'data');
      release.unpackTo(dataDir);
      node = await NodeProcess.on(dataDir, release.variables);
      await node.start(timeoutMs);
      const { url } = node;
      const tokens = await logInAll(url);
      expect(await release.changedResponses(url, release.answers, tokens)).toEqual({});

      const tagged = release.answers.filter(({ etag, body }) => etag !== null && body === undefined);
      const configReads = tagged.filter(({ path }) => /\/(read|configs)\b/.test(path));
      expect(configReads.length).toBeGreaterThan(50);
      for (const exchange of configReads) {
        // Without an explicit Cache-Control, fetch adds `no-cache` to a conditional request, which prevents a 304.
        const conditional = { 'if-none-match': String(exchange.etag), 'cache-control': 'max-age=0' };
        const { status } = await sendRequest(
          url,
          { ...exchange, headers: { ...exchange.headers, ...conditional } },
          tokens,
        );
        expect({ path: exchange.path, status }).toEqual({ path: exchange.path, status: 304 });
      }
      // In release 0.1.0, ETags did not reflect the caller's role or schema references, so those responses are sent in
      // full once. Encrypting the URL of a chat webhook changes its ETag too.
      const others = tagged.filter(
        (exchange) => !configReads.includes(exchange) && !chatWebhookPattern.test(exchange.text),
      );
      expect(others.length).toBeGreaterThan(5);
      for (const exchange of others) {
        const conditional = { 'if-none-match': String(exchange.etag), 'cache-control': 'max-age=0' };
        const { status } = await sendRequest(
          url,
          { ...exchange, headers: { ...exchange.headers, ...conditional } },
          tokens,
        );
        const expectsFullResponse = name === '0.1.0' && /"myRole":"|"references":\[\{/.test(exchange.text);
        expect({ path: exchange.path, status }).toEqual({
          path: exchange.path,
          status: expectsFullResponse ? 200 : 304,
        });
      }
      const read = configReads.find(({ path }) => path.endsWith('/web') && path.startsWith('/v1/read/'));
      const [index] = /\d+/.exec(read?.etag ?? '') ?? [];
      for (const [query, status] of [
        [`minIndex=${index}`, 200],
        [`waitIndex=${index}&wait=100ms`, 304],
      ])
        expect({ query, status: (await fetch(`${url}${read?.path}?${query}`)).status }).toEqual({ query, status });
      const config = configReads.find(({ path }) => path.endsWith('/configs/web'));
      const changed = await fetch(`${url}${config?.path}`, {
        method: 'PUT',
        headers: { authorization: tokens.admin, 'content-type': 'application/json', 'if-match': String(config?.etag) },
        body: JSON.stringify({ content: { name: 'changed' } }),
      });
      expect(await changed.json()).toMatchObject({ version: 5, content: { name: 'changed' } });

      const watched = `${url}${read?.path.replace('/read/', '/watch/').replace(/\/web$/, '')}`;
      const stream = await EventStream.open(watched, { lastEventId: String(release.lastIndex) });
      const isChange = ({ data }: StreamEvent): boolean => (data as { version?: number }).version === 5;
      await stream.until('the change', () => stream.events.some(isChange));
      stream.close();
      expect(stream.events.filter(({ event, id }) => event === 'resync' || Number(id) <= release.lastIndex)).toEqual(
        [],
      );
    },
    2 * timeoutMs,
  );

  it.each(['main', 'backup-command', 'restore', 'recover'])('is still served by %s.js at the same path', (program) => {
    expect(existsSync(join('dist', 'apps', 'server', 'src', `${program}.js`))).toBe(true);
  });
});

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../test/support/common/eventually';
import { aCertificateAuthority } from '../../raft-node/test/test-certificates';
import { builtLibrary, endReader, startReader } from './reader-process';
import { ScriptedNode } from './scripted-node';
import { ScriptedProxy } from './scripted-proxy';

let folder: string;
let node: ScriptedNode;
let proxy: ScriptedProxy;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'process-exit-'));
  [node, proxy] = await Promise.all([ScriptedNode.start({ app: 1 }), ScriptedProxy.start()]);
});
afterEach(async () => {
  await Promise.all([node.close(), proxy.close()]);
  rmSync(folder, { recursive: true });
});

const candidates = [{ key: 'app', content: 2 }];
const rollout = { id: 'r', attempt: 1, everyone: true, cuts: [], reportMs: 5_000, candidates };
const countGoodbyes = (): number => node.requests.filter(({ body }) => body.includes('"leaving":true')).length;

describe('a process that runs out of work', () => {
  it.each([
    ['with a single address', ['127.0.0.1'], false],
    ['when localhost resolves to IPv6 first', ['::1', '127.0.0.1'], false],
    ['when the first addresses refuse the connection', ['127.0.0.3', '127.0.0.2', '127.0.0.1'], false],
    ['behind a proxy with several addresses', ['127.0.0.2', '127.0.0.1'], true],
  ])('says goodbye and exits %s', async (_description, addresses, hasProxy) => {
    const proxyUrl = hasProxy ? `http://localhost:${proxy.host.split(':')[1]}` : null;
    const reader = await startReader({ urls: `http://localhost:${node.port}`, proxy: proxyUrl }, { addresses });
    await eventually(() => node.streams.size === 1);
    expect([await endReader(reader, 'return'), countGoodbyes()]).toEqual([0, 1]);
    expect(proxy.requests).toHaveLength(hasProxy ? node.requests.length : 0);
  });

  it.each([true, false])('writes its pending cache file, with rollouts: %s', async (rollouts) => {
    const cacheFile = join(folder, 'cache.json');
    const reader = await startReader({ urls: node.url, cacheFile, rollouts });
    reader.once('message', () => node.change({ app: 2 }));
    expect(await endReader(reader, 'awaitChange')).toBe(0);
    expect(readFileSync(cacheFile, 'utf8')).toContain('"content":2');
    expect(countGoodbyes()).toBe(rollouts ? 1 : 0);
  });

  it('retries its rejection before it says goodbye', async () => {
    node.offer([rollout]);
    const rejectionStatuses = [503, 204];
    node.reportStatus = (body) => (body.includes('rejected') && rejectionStatuses.shift()) || 204;
    await endReader(await startReader({ urls: node.url }), 'reject');
    expect([rejectionStatuses, countGoodbyes()]).toEqual([[], 1]);
  });

  it('still gets changes if it continues after beforeExit', async () => {
    const reader = await startReader({ urls: node.url });
    const exitCode = endReader(reader, 'resume');
    await once(reader, 'message');
    node.change({ app: 42 });
    expect([await exitCode, countGoodbyes()]).toEqual([42, 0]);
  });
});

describe('the goodbye', () => {
  it.each([
    ['exit', 0, 1],
    ['exit', 130, 1],
    ['exit', 143, 1],
    ['exit', 1, 0],
    ['throw', 1, 0],
    ['throwAndLog', 0, 0],
    ['throwAndClose', 1, 0],
    ['closeAndExit', 0, 1],
    ['awaitCloseAndExit', 0, 1],
    ['rejectAndExit', 0, 0],
    ['rejectCloseAndExit', 0, 0],
  ])('of a holder that ends by %s with code %i is sent %i times', async (ending, code, goodbyes) => {
    node.offer([rollout]);
    const reader = await startReader({ urls: node.url });
    expect([await endReader(reader, ending, code), countGoodbyes()]).toEqual([code, goodbyes]);
  });

  it('is sent for each client, outside a rollout too', async () => {
    await endReader(await startReader({ urls: node.url }, { clients: 3 }), 'exit');
    expect(countGoodbyes()).toBe(3);
  });

  it('is not sent after an unhandled signal, which still ends the process', async () => {
    const reader = await startReader({ urls: node.url });
    reader.kill('SIGTERM');
    expect([await once(reader, 'exit'), countGoodbyes()]).toEqual([[null, 'SIGTERM'], 0]);
  });

  it('is sent from a minified bundle', async () => {
    const library = join(folder, 'bundle.cjs');
    const flags = ['--platform', 'node', '--format', 'cjs', '--minify', '--file', library];
    execFileSync(join(__dirname, '../../../node_modules/.bin/rolldown'), [builtLibrary, ...flags]);
    await endReader(await startReader({ urls: node.url }, { library }), 'exit');
    expect(countGoodbyes()).toBe(1);
  });

  it.each([false, true])('uses the client certificate, with a proxy: %s', async (hasProxy) => {
    const authority = aCertificateAuthority('cluster');
    const { ca } = authority;
    await node.close();
    node = await ScriptedNode.start({ app: 1 }, { ...authority.issue('127.0.0.1'), ca, requestCert: true });
    const tls = { ...authority.issue('reader'), ca };
    const proxyUrl = hasProxy ? `http://user:secret@${proxy.host}` : null;
    const reader = await startReader({ urls: node.url, tls, proxy: proxyUrl });
    await eventually(() => node.streams.size === 1);
    expect([await endReader(reader, 'return'), countGoodbyes()]).toEqual([0, 1]);
    expect(proxy.requests).toHaveLength(hasProxy ? node.requests.length : 0);
    expect(proxy.credentials).not.toContain(undefined);
  });
});

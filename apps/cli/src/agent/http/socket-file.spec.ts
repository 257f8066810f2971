import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { FakeAgentValues } from '../../../../../test/support/cli/fake-agent-values';
import { checkAgent } from './check-agent';
import type { OpenPort } from './listener';
import { openPort } from './open-port';

describe('agent Unix socket', () => {
  const folder = mkdtempSync(join(tmpdir(), 'agent-socket-'));
  const path = join(folder, 'agent.sock');
  const listen = `unix:${path}`;
  const values = new FakeAgentValues({ checkout: '{"port":8080}' });
  const opened: OpenPort[] = [];
  const open = async (address = listen): Promise<OpenPort> => {
    const port = await openPort({ listen: address, allowRemote: false }, values);
    opened.push(port);
    return port;
  };
  afterEach(async () => {
    await Promise.all(opened.splice(0).map((port) => port.close()));
    rmSync(path, { force: true });
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it('is private to its user, accepts any Host, and is removed on close', async () => {
    const port = await open();
    expect(port.address).toBe(listen);
    expect((statSync(path).mode & 0o777).toString(8)).toBe('600');
    const pending = request({ socketPath: path, path: '/configs/checkout', headers: { Host: 'agent' } }).end();
    const [response] = (await once(pending, 'response')) as [IncomingMessage];
    expect(await text(response)).toBe('{"port":8080}');
    await port.close();
    expect(existsSync(path)).toBe(false);
  });

  it('restores the umask', async () => {
    const mask = process.umask();
    await open();
    expect(process.umask()).toBe(mask);
  });

  it('replaces the stale socket of a killed agent', async () => {
    // A server unlinks its socket on close, so move it aside to simulate a crash.
    const killed = createServer().listen(path);
    await once(killed, 'listening');
    renameSync(path, `${path}.kept`);
    killed.close();
    await once(killed, 'close');
    renameSync(`${path}.kept`, path);
    await open();
    expect(JSON.parse(await checkAgent(listen))).toMatchObject({ source: 'live' });
  });

  it('does not take over the socket of a running agent', async () => {
    await open();
    await expect(open()).rejects.toThrow(`Another agent is already listening on ${path}.`);
    expect(JSON.parse(await checkAgent(listen))).toMatchObject({ source: 'live' });
  });

  it('does not replace a file that is not a socket', async () => {
    writeFileSync(path, 'kept');
    await expect(open()).rejects.toThrow(`${path} already exists and is not a socket.`);
    expect(readFileSync(path, 'utf8')).toBe('kept');
  });

  it('reports why the socket cannot be created', async () => {
    await expect(open(`unix:${folder}/missing/agent.sock`)).rejects.toThrow(
      `Cannot listen on ${folder}/missing/agent.sock: `,
    );
  });
});

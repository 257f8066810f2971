import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { createInterface } from 'node:readline';
import { eventually } from '../../support/eventually';
import { temporaryDirectory } from '../../support/postgres-directory';
import { freePort } from '../../support/free-port';
import { Links } from './links';

/**
 * A process that accepts connections and repeatedly dials its peers with the given form of `connect`. It sends its own
 * name, and prints the names that it receives.
 */
const program = `
  const net = require('node:net');
  const [, name, port, form, ...peers] = process.argv;
  net.createServer((socket) => {
    socket.on('error', () => {}).on('data', (from) => { console.log('called by ' + from); socket.write(name); });
  }).listen(Number(port), '127.0.0.1', () => console.log('listening'));
  for (const peer of peers) {
    const dial = () => {
      const [host, port] = [peer.split(':')[0], Number(peer.split(':')[1])];
      const socket = form === 'options' ? net.connect({ host, port }) : form === 'words' ? new net.Socket().connect(port, host) : net.connect(port, host);
      socket.on('error', () => {}).on('data', (from) => { console.log('answered by ' + from); socket.destroy(); });
      socket.on('connect', () => socket.write(name));
      setTimeout(() => { socket.destroy(); dial(); }, 50);
    };
    dial();
  }`;

class Peer {
  readonly lines = new Set<string>();
  constructor(readonly child: ChildProcess) {
    if (child.stdout) createInterface(child.stdout).on('line', (line) => this.lines.add(line));
  }

  prints(line: string): Promise<true> {
    return eventually(`it says "${line}"`, () => this.lines.has(line));
  }
}

describe('Links', () => {
  const directory = temporaryDirectory();
  const peerProcesses = new Map<string, Peer>();
  let links: Links;

  afterEach(async () => {
    for (const { child } of peerProcesses.values()) {
      child.kill('SIGKILL');
      await once(child, 'close');
    }
    peerProcesses.clear();
    await links.close();
  });
  afterAll(() => directory.remove());

  /** Each process knows the real addresses of the others. */
  async function start(names: readonly string[], form: string): Promise<void> {
    links = new Links(directory.path);
    const addresses = new Map<string, string>();
    for (const name of names) {
      addresses.set(name, `127.0.0.1:${await freePort()}`);
      await links.add(name, addresses.get(name) ?? '');
    }
    for (const name of names) {
      const peers = names.filter((other) => other !== name).map((other) => addresses.get(other) ?? '');
      const port = addresses.get(name)?.split(':')[1] ?? '';
      const child = spawn(process.execPath, ['-e', program, '--', name, port, form, ...peers], {
        env: { PATH: process.env.PATH, ...links.variablesOf(name) },
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      peerProcesses.set(name, new Peer(child));
      await peerProcesses.get(name)?.prints('listening');
    }
  }

  const processOf = (name: string): Peer => peerProcesses.get(name) as Peer;

  /** Waits until none of the unwanted lines appears. Lines from before a cut may arrive late. */
  const expectNoLines = (unwanted: () => readonly string[], exchange?: () => Promise<unknown>): Promise<true> =>
    eventually('no unwanted line appears', async () => {
      for (const peerProcess of peerProcesses.values()) peerProcess.lines.clear();
      await exchange?.();
      await wait(200);
      return unwanted().length === 0;
    });

  it.each(['options', 'words', 'arguments'])(
    'redirects connections to real addresses through the proxies (%s)',
    async (form) => {
      await start(['a', 'b'], form);
      await Promise.all([processOf('a').prints('answered by b'), processOf('b').prints('answered by a')]);
      links.cut('a', 'b');
      await expectNoLines(() => [...processOf('a').lines, ...processOf('b').lines]);
      links.healAll();
      await Promise.all([processOf('a').prints('answered by b'), processOf('b').prints('answered by a')]);
    },
  );

  it('drops everything that one node sends to another after a one-way cut, on connections from either side', async () => {
    await start(['a', 'b', 'c'], 'options');
    await Promise.all([
      processOf('a').prints('answered by b'),
      processOf('b').prints('answered by a'),
      processOf('c').prints('answered by a'),
    ]);
    links.cutOneWay('a', 'b');
    await expectNoLines(
      () => [...processOf('b').lines].filter((line) => line.endsWith(' a')),
      () =>
        Promise.all([
          processOf('a').prints('called by b'),
          processOf('a').prints('answered by c'),
          processOf('b').prints('called by c'),
        ]),
    );
  });

  it('partitions the nodes into two sides', async () => {
    await start(['a', 'b', 'c'], 'options');
    links.partition(['a']);
    await expectNoLines(
      () => [...processOf('a').lines],
      () => Promise.all([processOf('b').prints('answered by c'), processOf('c').prints('answered by b')]),
    );
  });
});

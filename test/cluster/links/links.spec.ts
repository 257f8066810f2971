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

class Talker {
  readonly said = new Set<string>();
  constructor(readonly child: ChildProcess) {
    if (child.stdout) createInterface(child.stdout).on('line', (line) => this.said.add(line));
  }

  says(line: string): Promise<true> {
    return eventually(`it says "${line}"`, () => this.said.has(line));
  }
}

describe('Links', () => {
  const directory = temporaryDirectory();
  const talkers = new Map<string, Talker>();
  let links: Links;

  afterEach(async () => {
    for (const { child } of talkers.values()) {
      child.kill('SIGKILL');
      await once(child, 'close');
    }
    talkers.clear();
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
      talkers.set(name, new Talker(child));
      await talkers.get(name)?.says('listening');
    }
  }

  const of = (name: string): Talker => talkers.get(name) as Talker;

  /** Waits until none of the unwanted lines appears. Lines from before a cut may arrive late. */
  const silent = (unwanted: () => readonly string[], talk?: () => Promise<unknown>): Promise<true> =>
    eventually('no unwanted line appears', async () => {
      for (const talker of talkers.values()) talker.said.clear();
      await talk?.();
      await wait(200);
      return unwanted().length === 0;
    });

  it.each(['options', 'words', 'arguments'])(
    'redirects connections to real addresses through the proxies (%s)',
    async (form) => {
      await start(['a', 'b'], form);
      await Promise.all([of('a').says('answered by b'), of('b').says('answered by a')]);
      links.cut('a', 'b');
      await silent(() => [...of('a').said, ...of('b').said]);
      links.healAll();
      await Promise.all([of('a').says('answered by b'), of('b').says('answered by a')]);
    },
  );

  it('drops everything that one node sends to another after a one-way cut, on connections from either side', async () => {
    await start(['a', 'b', 'c'], 'options');
    await Promise.all([of('a').says('answered by b'), of('b').says('answered by a'), of('c').says('answered by a')]);
    links.cutOneWay('a', 'b');
    await silent(
      () => [...of('b').said].filter((line) => line.endsWith(' a')),
      () => Promise.all([of('a').says('called by b'), of('a').says('answered by c'), of('b').says('called by c')]),
    );
  });

  it('partitions the nodes into two sides', async () => {
    await start(['a', 'b', 'c'], 'options');
    links.partition(['a']);
    await silent(
      () => [...of('a').said],
      () => Promise.all([of('b').says('answered by c'), of('c').says('answered by b')]),
    );
  });
});

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ScriptedNode } from '../../../libs/client/test/scripted-node';
import { freePort } from '../../support/common/free-port';
import { Program } from '../../support/processes/program';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { install } from '../tools/install';

interface Outcome {
  /** The HTTP version and the status of each response. */
  readonly responses: readonly string[];
  readonly counted: unknown;
  readonly warnings: readonly string[];
}

/** A current release, and an older one whose handling of the preface a wrapped writer can break. */
const netVersions = ['v0.30.0', 'v0.65.0'];
const buildTimeoutMs = 10 * 60_000;

async function build(netVersion: string): Promise<string> {
  const sdk = await install('go-sdk', 'true', join(process.cwd(), 'libs/go'));
  const script = [
    `mkdir third_party; cp -R '${sdk}' third_party/guardian`,
    `go get golang.org/x/net/http2/h2c@${netVersion}`,
    'go build -o shop .',
  ];
  return join(await install('go-h2c', script.join('; '), join(__dirname, 'h2c')), 'shop');
}

async function curl(...args: readonly string[]): Promise<string> {
  const format = ['--silent', '--noproxy', '*', '--write-out', '%{http_version} %{http_code}'];
  const { stdout } = await promisify(execFile)('curl', [...format, ...args]);
  return stdout;
}

/** Sends one request with prior knowledge of HTTP/2, and one that upgrades to it. */
async function serveBothKinds(service: string, outermost: 'h2c' | 'guardian'): Promise<Outcome> {
  const node = await ScriptedNode.start({});
  const counters = { warmUpMs: 0, beforeMs: 10_000, recentMs: 2_000 };
  node.offerWindow({ id: 1, ageMs: 0, change: { index: 1, ageMs: 0 }, keys: [], reportMs: 200, counters });
  const address = `127.0.0.1:${await freePort()}`;
  const program = new Program(service, [address, outermost], { env: { CG_URL: node.url, CG_API_KEY: 'cfg_test' } });
  const reports = (): readonly { readonly body: string }[] => node.requestsTo('/v1/watch/counters');
  try {
    // The handler does not count a scrape.
    const scrape = ['--user-agent', 'Prometheus', `http://${address}/metrics`];
    await program.until('it responds', () => curl(...scrape).catch(() => undefined));
    await program.until('it reports', () => reports().length > 0);
    const responses = [
      await curl('--http2-prior-knowledge', `http://${address}`),
      await curl('--http2', `http://${address}`),
    ];
    // An open connection is counted by the next sample, which is taken once a second.
    const reportCount = reports().length;
    await program.until('it has taken another sample', () => reports().length > reportCount + 10);
    await program.stop('SIGTERM');
    const last = JSON.parse(reports().at(-1)?.body ?? '') as { counters: { since: { responses: unknown } } };
    const warnings = program.output.split('\n').filter((line) => line.includes('h2c.NewHandler'));
    return { responses, counted: last.counters.since.responses, warnings };
  } finally {
    await program.stop();
    await node.close();
  }
}

describeUnless(withoutTools('bash', 'curl', 'flock', 'go'), 'the Go SDK with h2c', () => {
  describe.each(netVersions)('of golang.org/x/net %s', (netVersion) => {
    let service: string;
    beforeAll(async () => {
      service = await build(netVersion);
    }, buildTimeoutMs);

    it('counts each HTTP/2 request if its handler is inside', async () => {
      const expected = { responses: ['2 500', '2 500'], counted: { all: 2, bad: 2 }, warnings: [] };
      expect(await serveBothKinds(service, 'h2c')).toEqual(expected);
    });

    it('serves HTTP/2, counts nothing as good, and names the right order once if its handler is outside', async () => {
      const expected = { responses: ['2 500', '2 500'], counted: { all: 0, bad: 0 }, warnings: [expect.any(String)] };
      expect(await serveBothKinds(service, 'guardian')).toEqual(expected);
    });
  });
});

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { connect, type LiveConfigs } from '../../libs/client/src';
import { CommandLine, type CommandOutput, like } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { logIn } from '../support/node/remote-world';
import { aWorld, type World } from '../support/node/world';

interface Kafka {
  readonly brokers: string;
  readonly timeoutMs: number;
  readonly password: string;
}

const timeoutMs = 600_000;
const script = resolve('examples/company/set-up.sh');
const services = readFileSync('examples/company/services.txt', 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => ({ team: line.split(' ')[0], name: line.split(' ')[1] ?? '' }));
const [ownService = '', brokenService = '', retiredService = ''] = services.flatMap(({ team, name }) =>
  team === 'payments' ? name : [],
);

/** The tests follow one company through its second month, so each builds on the earlier ones. */
describe('a company of 25 services and 5 teams, in which each person has only their own roles', () => {
  let world: World;
  let shell: CommandLine;
  const accessTokens = new Map<string, string>();
  const instances = new Map<string, LiveConfigs<{ kafka: Kafka }>>();

  /** ada and grace are in the team `platform`, and linus and margaret in `payments`. */
  const as = (person: string, ...args: readonly string[]): Promise<CommandOutput> =>
    shell.with({ CG_TOKEN: accessTokens.get(person) ?? '' }, '', ...args);

  async function succeed(person: string, ...args: readonly string[]): Promise<string> {
    const { code, out, err } = await as(person, ...args);
    if (code !== 0) throw new Error(`cg ${args.join(' ')} exited with ${code}: ${out}${err}`);
    return out;
  }

  const kafkaOf = (service: string): Kafka | undefined => instances.get(service)?.get('kafka');
  const inEmergency = (service: string) => ['-p', `${service}/production`, '--emergency', 'Payments time out.'];

  beforeAll(async () => {
    world = await aWorld({ ACCESS_TOKEN_TTL: '24h', WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
    shell = CommandLine.in(world);
    expect(await shell.bash(`'${script}'`, {})).toMatchObject({ code: 0 });
    accessTokens.set('root', world.admin.accessToken);
    for (const person of ['ada', 'grace', 'linus', 'margaret']) {
      const email = `${person}@acme.example`;
      const password = shell.read(`credentials/${email}.password`).trim();
      accessTokens.set(person, (await logIn(world.url, email, password)).accessToken);
    }
    await succeed('ada', 'project', 'create', 'platform', '--like', 'platform-template');
    const secret = ['secret', 'set', 'kafka-password', '-p', 'platform/production'];
    await shell.with({ CG_TOKEN: accessTokens.get('ada') ?? '' }, 'hunter2', ...secret);
    const kafka = { brokers: 'kafka-1', timeoutMs: 100, password: { $secret: 'kafka-password' } };
    await succeed('ada', 'set', 'kafka', JSON.stringify(kafka), '--infer-schema', ...inEmergency('platform'));
  }, 2 * timeoutMs);

  afterAll(async () => {
    await Promise.all(Array.from(instances.values(), (instance) => instance.close()));
    shell.remove();
    await world.close();
  });

  it(
    'links 25 productions with one command for each of two admins',
    async () => {
      const command = ['share', 'add', 'kafka', ...services.map(({ name }) => name), '-p', 'platform', '--yes'];
      const shared = await as('ada', ...command);
      expect(shared).toMatchObject({ code: 1, err: like(/Incomplete: kafka is not linked in 25 consumers/) });
      expect((shared.out + shared.err).split('\n').length).toBeLessThan(12);
      expect(await succeed('grace', ...command)).toBe('kafka of platform/production is linked in 25 consumers.\n');
      for (const { name } of services) {
        const apiKey = (await succeed('root', 'api-key', 'create', 'service', '-p', `${name}/production`)).trim();
        instances.set(name, await connect({ urls: world.url, apiKey, app: name, waitMs: timeoutMs }));
        expect(kafkaOf(name)?.password).toBe('hunter2');
      }
    },
    timeoutMs,
  );

  it(
    'fails no job while a consumer unlinks and keeps the config, changes a field, and links it again',
    async () => {
      const jobs = { count: 0, failures: 0 };
      const runJobs = (): void => {
        for (const instance of instances.values()) {
          jobs.count += 1;
          try {
            if (instance.get('kafka').password !== 'hunter2') jobs.failures += 1;
          } catch {
            jobs.failures += 1;
          }
        }
      };
      // A job also runs on every update, so that no state between two ticks goes unseen.
      const stopListening = instances.get(ownService)?.on(runJobs);
      const timer = setInterval(runJobs, 10);
      try {
        await succeed('linus', 'link', 'remove', 'kafka', '--keep', ...inEmergency(ownService));
        await succeed('linus', 'set', 'kafka#/timeoutMs', '500', ...inEmergency(ownService));
        await eventually('the service has its own value', () => kafkaOf(ownService)?.timeoutMs === 500);
        expect(kafkaOf(brokenService)?.timeoutMs).toBe(100);
        await succeed('linus', 'set', 'kafka#/timeoutMs', '100', ...inEmergency(ownService));
        await succeed('linus', 'link', 'add', 'kafka', 'platform/production', '-p', `${ownService}/production`);
        await succeed('grace', 'set', 'kafka#/timeoutMs', '200', ...inEmergency('platform'));
        await eventually('the service follows the owner again', () => kafkaOf(ownService)?.timeoutMs === 200);
      } finally {
        clearInterval(timer);
        stopListening?.();
      }
      expect(jobs.count).toBeGreaterThan(instances.size);
      expect(jobs.failures).toBe(0);
    },
    timeoutMs,
  );

  it(
    'tells a consumer whom to call after a bad shared change, and gives its admin a way out',
    async () => {
      await succeed('ada', 'set', 'kafka#/brokers', 'unreachable', ...inEmergency('platform'));
      await eventually('the change has arrived', () => kafkaOf(brokenService)?.brokers === 'unreachable');
      const production = ['-p', `${brokenService}/production`];
      expect(await succeed('margaret', 'activity', '-n', '1', ...production)).toMatch(/ ada[^]*shared by platform/);
      expect(await succeed('margaret', 'link', 'list', ...production)).toMatch(/OWNER TEAMS\n.* linked +platform\n/);
      await succeed('margaret', 'link', 'remove', 'kafka', '--keep', ...inEmergency(brokenService));
      await succeed('margaret', 'rollback', 'kafka', '2', '--yes', ...inEmergency(brokenService));
      await eventually('the service has recovered', () => kafkaOf(brokenService)?.brokers === 'kafka-1');
      expect(kafkaOf(brokenService)).toEqual({ brokers: 'kafka-1', timeoutMs: 200, password: 'hunter2' });
    },
    timeoutMs,
  );

  it(
    'tightens the guard rails of every production in one command',
    async () => {
      expect(await succeed('ada', 'protect', '*/production', '--approvals', '2', '--yes')).toBe(
        'Changed 32 projects.\n',
      );
      expect(await succeed('ada', 'safeguards', '*/production', '--require-work', '--yes')).toBe(
        'Changed 32 projects.\n',
      );
      const listed = JSON.parse(await succeed('linus', 'protect', '*/production', '--list', '-o', 'json'));
      expect(listed).toMatchObject(Array.from({ length: 6 }, () => ({ approvals: 2 })));
    },
    timeoutMs,
  );

  it(
    'shows what a leaver leaves behind in one command, and does not bring them back',
    async () => {
      const production = `${brokenService}/production`;
      await succeed('margaret', 'api-key', 'create', 'laptop', '-p', production);
      await succeed(
        'margaret',
        'webhook',
        'create',
        'http://127.0.0.1:9/',
        '--events',
        'rollout.halted',
        '-p',
        production,
      );
      await succeed('margaret', 'protect', production, '--approvers', 'team:payments');
      expect(await as('root', 'user', 'delete', 'margaret@acme.example', '--yes')).toMatchObject({
        code: 0,
        err: like(/cg api-key revoke laptop[^]*cg webhook delete[^]*needs 2 approvals, with 1 left/),
      });
      expect(await shell.bash(`'${script}'`, {})).toMatchObject({
        code: 2,
        err: like(/margaret@acme.example was deleted/),
      });
      expect(await succeed('root', 'user', 'list')).not.toContain('margaret');
    },
    timeoutMs,
  );

  it(
    'tells an auditor who changed production and who can, with one token and two commands',
    async () => {
      await succeed('root', 'protect', `${retiredService}/production`, '--lift');
      await succeed('root', 'project', 'delete', retiredService, '--yes', '--accept', 'deletes-followed-config');
      await succeed('linus', 'token', 'create', 'deploy', '--role', 'editor', '-p', ownService);
      accessTokens.set('auditor', (await succeed('root', 'token', 'create', 'annual', '--audit')).trim());

      const changes = await succeed('auditor', 'audit', 'list', '--production', '-n', '10000', '-o', 'csv');
      expect(changes).toContain(`"margaret@acme.example (deleted)","${brokenService}/production","applied","unlink`);
      expect(changes).toContain(`"grace@acme.example","${retiredService}/production (deleted)","applied","link`);
      expect(changes).not.toContain('/staging');

      const access = await succeed('auditor', 'access', '--production', '-o', 'csv');
      expect(access).toContain(`"${ownService}/production","user","linus@acme.example","admin","team"`);
      expect(access).toContain(`"${ownService}/production","token","deploy","editor","token","linus@acme.example"`);
      expect(access).toContain(`"${ownService}/production","user","ada@acme.example","editor","link-to-owner"`);
      expect(access).toContain('"platform/production","user","linus@acme.example","viewer","link-to-consumer"');
      expect(access).toMatch(/"laptop ….*"margaret@acme.example \(deleted\)"/);
      expect(await as('auditor', 'get', 'kafka', '-p', 'platform/production')).toMatchObject({ code: 2 });
    },
    timeoutMs,
  );
});

// Seven weeks of a flag in three environments. After each step, `cg promote` is previewed in all six directions,
// and its output is compared with what the test itself knows about each environment.
import { CommandLine } from '../support/cli/command-line';
import { ControlledNode } from './node';

/** Undefined if the flag does not exist. */
type Flag = boolean | undefined;

const dayMs = 24 * 3_600_000;
/** The flag in each version of the base config, oldest first. */
const history: Flag[] = [false];
const anEnvironment = (name: string) => ({ name, base: 0, flag: false as Flag });
const [dev, staging, production] = [anEnvironment('dev'), anEnvironment('staging'), anEnvironment('production')];
const environments = [dev, staging, production];
type Environment = (typeof environments)[number];
const isOverridden = ({ base, flag }: Environment): boolean => flag !== history[base];

let node: ControlledNode;
let shell: CommandLine;
let projectName: string;

async function cg(...args: string[]): Promise<{ out: string; err: string }> {
  // The story includes risky steps on purpose, to check what cg says about them.
  const isWrite = ['set', 'unset', 'promote'].includes(args[0] ?? '');
  const result = await shell.cg(...args, ...(isWrite ? ['--yes'] : []));
  expect({ args, ...result }).toMatchObject({ code: 0 });
  return result;
}
const within = ({ name }: Environment): string[] => ['-p', `${projectName}/${name}`];

async function set(flag: Flag, environment?: Environment): Promise<void> {
  const command = flag === undefined ? ['unset', 'flags#/cart'] : ['set', 'flags#/cart', String(flag)];
  await cg(...command, ...(environment ? within(environment) : []));
  if (environment) environment.flag = flag;
  else history.push(flag);
}

async function copy(source: Environment, target: Environment): Promise<void> {
  await cg('promote', target.name, '--from', source.name, 'flags#/cart');
  target.flag = source.flag;
}

async function promote(target: Environment, source?: Environment): Promise<void> {
  await cg('promote', target.name, ...(source ? ['--from', source.name] : []));
  const base = source?.base ?? history.length - 1;
  if (history[base] !== history[target.base])
    Object.assign(target, { base, flag: isOverridden(target) ? target.flag : history[base] });
}

async function checkPreviews(source: Environment, target: Environment): Promise<void> {
  const preview = ['promote', target.name, '--from', source.name, '--dry-run'];
  const { err } = await cg(...preview);
  const differs = source.flag !== target.flag;
  const isBehind = source.base < target.base;
  const situation = { source, target, history, err };
  expect({ ...situation, warns: /gets older values/.test(err), offersDefault: /the default/.test(err) }).toEqual({
    ...situation,
    warns: isBehind && !isOverridden(target) && history[source.base] !== target.flag,
    offersDefault: isOverridden(source) && environments.every(({ flag }) => flag === source.flag),
  });
  if (isOverridden(source)) expect(err).toMatch(/(?:stay in \w+|share these overrides):\n +flags#\/cart/);
  if (!differs) return;
  if (isOverridden(target)) expect(err).toMatch(/different from \w+:\n +flags#\/cart|override of flags\/cart/);
  const byField = await cg(...preview, 'flags#/cart');
  expect([/older value/.test(byField.err), /replaces the override/.test(byField.err)]).toEqual([
    isBehind && !isOverridden(source),
    isOverridden(target),
  ]);
}

beforeAll(async () => {
  node = await ControlledNode.start();
  const project = await node.world.aProject();
  await node.world.aConfig(project, await node.world.aSchema({}), 'flags', { cart: false, other: 1 });
  [shell, projectName] = [CommandLine.in(node.world, project), project.name];
  for (const { name } of environments) {
    await cg('env', 'create', name);
    await cg('promote', name);
  }
}, 300_000);
afterAll(async () => {
  shell.remove();
  await node.close();
});

it("no override stays unseen in a flag's life, and nothing goes backwards unannounced", async () => {
  const steps = [
    // The flag is turned on, first for a day.
    () => set(true, dev),
    () => copy(dev, staging),
    async () => {
      const until = new Date(node.now + dayMs).toISOString();
      await cg('promote', 'production', '--from', 'staging', 'flags#/cart', '--until', until);
      expect((await cg('get', 'flags#/cart', ...within(production))).out).toBe('true\n');
    },
    () => copy(staging, production),
    // It is turned off after an incident, and on again.
    () => set(false, production),
    () => set(false, dev),
    () => copy(staging, production),
    // It becomes the default, while dev stays behind.
    () => set(true),
    () => promote(staging),
    () => promote(production, staging),
    // It is removed while production overrides it.
    () => set(false, production),
    () => set(undefined),
    () => promote(staging),
    () => promote(production, staging),
    () => copy(staging, production),
    () => promote(dev),
  ];
  for (const step of steps) {
    await step();
    await node.advanceTo(node.now + 3 * dayMs);
    for (const target of environments) {
      expect(JSON.parse((await cg('get', 'flags', '--raw', ...within(target))).out)).toEqual({
        cart: target.flag,
        other: 1,
      });
      for (const source of environments) if (source !== target) await checkPreviews(source, target);
    }
  }
}, 500_000);

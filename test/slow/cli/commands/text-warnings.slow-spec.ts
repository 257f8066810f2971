import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { JsonValue } from '@config-guardian/values';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, TestSchema, World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let anything: TestSchema;
let shell: CommandLine;

beforeAll(async () => {
  world = await sharedWorld();
  anything = await world.aSchema({});
});
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

/** Runs a command that must succeed, and returns its messages. */
async function cg(...args: readonly string[]): Promise<string> {
  const { code, err } = await shell.cg(...args);
  expect({ code, err }).toEqual({ code: 0, err });
  return err;
}

const create = (key: string, content: JsonValue) => world.aConfig(project, anything, key, content);

async function setTemplate(path: string): Promise<void> {
  await shell.with({}, 'hunter2', 'secret', 'set', 'db');
  await cg('set', path, 'app:{{secret db}}@db', '--template');
}

describe('cg replace', () => {
  it('refuses an empty replacement, unless it is written as a JSON string', async () => {
    await create('app', { host: 'mq.old' });
    expect(await shell.cg('replace', 'mq.old', '', '--yes')).toMatchObject({ code: 2, err: like(/is empty/) });
    await cg('replace', 'mq.old', '""', '--yes');
    expect((await shell.cg('get', 'app', '--raw')).out).toBe('{"host":""}\n');
  });

  it('says that secrets are not searched if it finds nothing in a project that has some', async () => {
    expect(await cg('replace', 'hunter2', 'hunter3')).not.toContain('secrets');
    await shell.with({}, 'hunter2', 'secret', 'set', 'db');
    expect(await cg('replace', 'hunter2', 'hunter3')).toContain('The values of secrets are not searched.');
  });
});

describe('a placeholder that services would get as it is written', () => {
  it('is reported by cg replace', async () => {
    await create('url', 'app:hunter2@db');
    expect(await cg('replace', 'hunter2', '{{secret db}}')).toContain('[placeholder-unresolved]');
  });

  it('is reported by cg set in a file of values', async () => {
    shell.write('app.properties', 'url=app:{{secret db}}@db\n');
    expect(await cg('set', 'app', '-f', 'app.properties', '--schema', anything.id, '--yes')).toMatch(
      /app#\/url .*\[placeholder-unresolved\]/,
    );
  });

  it('is reported by cg apply, unless the server already has it as plain text', async () => {
    await Promise.all([create('new.conf', 'a\n'), create('old.conf', '{{secret db}}\n'), create('app', {})]);
    mkdirSync(join(shell.folder, 'configs'));
    shell.write('configs/.files.yaml', '');
    await cg('pull', 'configs');
    shell.write('configs/new.conf', '{{secret db}}\n');
    shell.write('configs/old.conf', '{{secret db}}\nb\n');
    shell.write('configs/app.json', '{"urls": ["{{secret db}}"]}');
    const messages = await cg('apply', 'configs', '--yes');
    expect(messages).toMatch(/new\.conf .*\[placeholder-unresolved\].* template: true/s);
    expect(messages).toMatch(/app#\/urls\/0 .*\[placeholder-unresolved\]/);
    expect(messages).not.toContain('Warning: old.conf');
  });

  it('is not reported for the text of a template', async () => {
    await create('app', { url: '' });
    await setTemplate('app#/url');
    expect(await cg('set', 'app#/url/$template', 'shop:{{secret db}}@db')).not.toContain('[placeholder-unresolved]');
  });
});

it('cg replace warns about a scheduled edit of a text only if its own lines have the old text', async () => {
  await Promise.all([create('other-line', 'port 80\nhost db.old\n'), create('same-line', 'port 80\nhost db.old\n')]);
  await cg('set', 'other-line', JSON.stringify('port 81\nhost db.old\n'), '--at', '+1h');
  await cg('set', 'same-line', JSON.stringify('port 80\nhost db.old:1\n'), '--at', '+1h');
  const messages = await cg('replace', 'db.old', 'db.new', '--yes', '--accept', 'replaced-text-returns');
  const warnings = messages.split('\n').filter((line) => line.endsWith('[replaced-text-returns]'));
  expect(warnings).toEqual([expect.stringContaining('same-line')]);
});

it('cg pull does not suggest --force for a config that its file cannot hold', async () => {
  await create('app', { url: 'db' });
  shell.write('app.env', 'url=db\n');
  await cg('pull', '.', 'app');
  await setTemplate('app#/url');
  const result = await shell.cg('pull', '.', 'app');
  expect(result).toMatchObject({ code: 1, err: like(/Skipped app\b.*NAME=value/) });
  expect(result.err).not.toContain('--force');
});

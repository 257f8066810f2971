import type { ChildProcess } from 'node:child_process';
import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { extname } from 'node:path';
import type { Command } from 'commander';
import { setMember } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Output } from '../command-line/output';
import { aCommand, running } from '../command-line/command';
import { handlingSignals } from '../command-line/signals';
import { stop } from '../command-line/stopped';
import { requireKey } from '../configs/config-place';
import type { StoredConfig } from '../configs/stored-config';
import { readConfigs } from '../configs/stored-config';
import { fileFormats, isExtension } from '../files/extensions';
import { reasonOf } from '../files/system-error';
import type { UsedSecret } from '../secrets/secrets';
import { describePlaceOf, usedSecrets } from '../secrets/secrets';
import { endOfProgram, signalForwarder, startProgram } from './child-program';
import { configVariables } from './config-variables';
import { requireValues } from './required-values';

interface Options {
  readonly mount?: string;
}

const advice = 'Name only the configs that it needs: cg run KEY -- ...';

export const runCommand = (): Command =>
  aCommand('run', 'run a program with configs in its environment; ends with its exit code')
    .usage('[KEY...] [--mount FILE] -- COMMAND [ARGUMENT...]')
    .argument('[words...]', 'keys, by default all configs; behind -- the command')
    .option('--mount <file>', 'also write the configs to a file (.json or .yaml) that is there while it runs')
    .addHelpText('after', '\nMember PORT of a config is variable PORT. Nested values are in the file of --mount.')
    .action(
      running(async ({ api, out, chosenProject }, words: readonly string[], { mount }: Options) => {
        const given = process.argv.slice(2);
        const behind = given.includes('--') ? given.slice(given.indexOf('--') + 1) : [];
        const [name, ...rest] = behind;
        if (name === undefined) stop('failed', 'Say what to run, behind --: cg run checkout -- node server.js');
        const keys = words.slice(0, words.length - behind.length).map(requireKey);
        const project = await chosenProject();
        const configs = await readConfigs(api, project, keys);
        const secrets = await usedSecrets(api, project, configs);
        requireValues(secrets, project, mount !== undefined);
        const variables = { ...process.env, ...variablesOf(configs, secrets, out, mount !== undefined) };
        if (mount !== undefined) writeMount(mount, configs, keys.length === 1);
        try {
          process.exitCode = await endOf(startProgram(name, rest, variables, advice), name);
        } finally {
          if (mount !== undefined) rmSync(mount, { force: true });
        }
      }),
    );

function variablesOf(
  configs: readonly StoredConfig[],
  secrets: readonly UsedSecret[],
  out: Output,
  isMounted: boolean,
): Readonly<Record<string, string>> {
  const { variables, nested, misnamed, long, clashes } = configVariables(configs);
  const [clash] = clashes;
  if (clash)
    stop(
      'failed',
      `${clash.first} and ${clash.other} both have ${clash.name}, with other values. Name the one that you mean: cg run ${clash.other} -- ...`,
    );
  if (long.length > 0 && !isMounted)
    stop('failed', `Too long for the environment of a program: ${long.join(', ')}. --mount FILE gives them as a file.`);
  if (long.length > 0) out.tell(`Only in the file, because they are too long for variables: ${long.join(', ')}.`);
  if (isMounted) return variables;
  const reportLeftOut = (why: string, places: readonly string[]): void => {
    if (places.length > 0)
      out.tell(`Not in the environment, because ${why}: ${places.join(', ')}. --mount FILE gives them as a file.`);
  };
  // Whoever runs this has set the variables of secrets.
  const known = new Set(secrets.map(describePlaceOf));
  reportLeftOut(
    'they are nested',
    nested.filter((place) => !known.has(place)),
  );
  reportLeftOut('no variable can have such a name', misnamed);
  return variables;
}

/** Writes the configs to a file that only this user can read. Never replaces an existing file. */
function writeMount(file: string, configs: readonly StoredConfig[], isOne: boolean): void {
  const extension = extname(file).slice(1);
  if (!isExtension(extension)) stop('failed', `${file} has to end in .json, .yaml or .env.`);
  const all: Record<string, JsonValue> = {};
  for (const { key, content } of configs) setMember(all, key, content);
  const value = isOne ? (configs[0]?.content ?? null) : all;
  let made: number | undefined;
  try {
    const text = fileFormats[extension].write(value);
    made = openSync(file, 'wx', 0o600);
    writeFileSync(made, text);
  } catch (error) {
    // A full disk may have taken a part.
    if (made !== undefined) rmSync(file);
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') stop('failed', `${file} is there already, and is not replaced.`);
    const reason = reasonOf(error as Error);
    stop('failed', code === undefined ? `${file}: ${reason}` : `${file} cannot be written: ${reason}.`);
  } finally {
    if (made !== undefined) closeSync(made);
  }
}

/** Resolves with the exit code that a shell would report. */
function endOf(child: ChildProcess, name: string): Promise<number> {
  const forward = signalForwarder();
  return handlingSignals(
    (signal) => forward(child, signal),
    () => endOfProgram(child, name),
  );
}

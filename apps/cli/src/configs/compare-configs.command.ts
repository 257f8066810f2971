import type { Change } from '@config-guardian/values';
import type { Command } from 'commander';
import { aCommand, asOfOption, running } from '../command-line/command';
import { exitCodes, stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import { describePlace, findBeside } from '../projects/find-project';
import { describeChanges, describeSchemas } from './describe-changes';

interface Side {
  readonly version: number;
  readonly schema: { readonly id: string | null; readonly name: string | null; readonly version: number };
}

interface ComparedConfig {
  readonly key: string;
  readonly left: Side | null;
  readonly right: Side | null;
  readonly changes: readonly Change[];
}

export const compareCommand = (): Command =>
  aCommand('compare', 'show how a project differs from another one, or from itself earlier; exit code 1 when it does')
    .argument('[other]', 'a project, an environment of this one, or PROJECT/ENVIRONMENT; by default the same one')
    .addOption(asOfOption())
    .action(
      running(async (context, given: string | undefined, { asOf }: { readonly asOf?: string }) => {
        const { api, out, chosenProject } = context;
        if (given === undefined && asOf === undefined)
          stop('failed', 'Name another project, or say since when: --as-of 2h');
        const right = await chosenProject();
        const other = given === undefined ? right : await findBeside(api, right, given);
        const left = asOf === undefined ? other.id : `${other.id}@${asOf}`;
        const differing = await api.list<ComparedConfig>('/v1/compare', { left, right: right.id, differing: true });
        if (differing.length > 0) process.exitCode = exitCodes.differs;
        else {
          const then = asOf === undefined ? '' : ` as of ${asOf}`;
          out.tell(`${await describePlace(api, right)} has the same as ${await describePlace(api, other)}${then}.`);
        }
        if (differing.length > 0 || out.format === 'json')
          out.differences(differing, differing.flatMap(describeConfig));
      }),
    );

function describeConfig({ key, left, right, changes }: ComparedConfig): readonly string[] {
  const mark = left === null ? '+' : right === null ? '-' : '~';
  const schemas = describeSchemas({ previousSchema: left?.schema ?? null, schema: right?.schema ?? null });
  return hangingIndent([`${mark} ${key}`, ...schemas, ...describeChanges(changes)], 4);
}

import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import { defineCommand, asOfOption, withContext } from '../shared/command';
import { exitCodes, abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import { qualifiedName, findProjectOrEnvironment } from '../../api/find-project';
import { ownerOf } from '../shared/linked-configs';
import { describeMissingChanges } from '../shared/removed-content';
import { describeChanges, describeSchemas } from '../shared/describe-changes';

type ComparedConfig = ApiSchemas['ComparedConfigDto'];

export const compareCommand = (): Command =>
  defineCommand(
    'compare',
    'Compare a project with another one or with an earlier point in time. Exits with 1 if they differ',
    [
      '# Compare two environments',
      'cg compare staging -p shop/production',
      '# Show what has changed since yesterday evening',
      'cg compare --as-of "yesterday 18:00"',
    ],
  )
    .argument(
      '[other]',
      'Project, environment of the current project, or PROJECT/ENVIRONMENT; defaults to the current project',
    )
    .addOption(asOfOption())
    .action(
      withContext(async (context, otherName: string | undefined, { asOf }: { readonly asOf?: string }) => {
        const { api, out, currentProject } = context;
        if (otherName === undefined && asOf === undefined)
          abortCommand('failed', 'Specify a project to compare with, or a point in time such as --as-of 2h');
        const right = await currentProject();
        const other = otherName === undefined ? right : await findProjectOrEnvironment(api, right, otherName);
        const left = asOf === undefined ? other.id : `${other.id}@${asOf}`;
        const query = { left, right: right.id, differing: true, markRemoved: true };
        const differingConfigs = await api.list<ComparedConfig>('/v1/compare', query);
        if (differingConfigs.length > 0) process.exitCode = exitCodes.differs;
        else {
          const asOfSuffix = asOf === undefined ? '' : ` as of ${asOf}`;
          out.message(
            `${await qualifiedName(api, right)} is identical to ${await qualifiedName(api, other)}${asOfSuffix}.`,
          );
        }
        if (differingConfigs.length > 0 || out.format === 'json')
          out.differences(differingConfigs, differingConfigs.flatMap(describeConfig));
      }),
    );

function describeConfig({
  key,
  left,
  right,
  changes,
  changedSecrets = [],
  contentRemoved,
  isPlainData,
}: ComparedConfig): readonly string[] {
  const mark = left === null ? '+' : right === null ? '-' : '~';
  const schemas = describeSchemas({ previousSchema: left?.schema ?? null, schema: right?.schema ?? null });
  const secrets = changedSecrets.map((name) => `the secret ${name} has a new value`);
  const values = contentRemoved
    ? [describeMissingChanges(contentRemoved)]
    : describeChanges(changes, { key, isPlainData });
  const owners = [...new Set([left, right].flatMap((side) => (side?.source ? ownerOf(side.source) : [])))];
  const label = owners.length > 0 ? `  (linked to ${owners.join(' and ')})` : '';
  return hangingIndent([`${mark} ${key}${label}`, ...schemas, ...values, ...secrets], 4);
}

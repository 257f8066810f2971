import { accessSync, constants } from 'node:fs';
import type { Command } from 'commander';
import { compareEnvironments } from '@config-guardian/values';
import { abortCommand } from '../../terminal/command-error';
import { requireConfirmation } from '../../terminal/prompt';
import { type Context, defineCommand, withContext } from '../shared/command';
import { expandOption, type ExpandOptions, noExpandOption } from '../shared/expand-options';
import { acceptOption } from '../shared/risky-changes';
import { createMissing, createProject, type Outcome } from './create-missing';
import { compareAgentFile, compareVariables, findReadableSecrets } from './differences';
import { configKey, type EnvFile, parseFileArguments, readEnvFile, requirePortableName } from './env-files';
import { findSetup } from './existing-setup';
import { describePlan, findPlanRisks, isComplete, type Plan, planInit } from './init-plan';
import type { SecretOptions } from './secret-variables';

interface Options extends ExpandOptions, SecretOptions {
  readonly yes?: true;
}

/** Without this, a repeated `--secrets` would leave the variables of the first one readable. */
const addPatterns = (patterns: string, earlier: string | undefined): string =>
  earlier === undefined ? patterns : `${earlier},${patterns}`;

export const initCommand = (): Command =>
  defineCommand('init', "Create a project from an app's .env files, and the files that the agent needs", [
    '# Create the project shop with two environments',
    'cg init shop staging.env production.env',
    '# Create a project without environments',
    'cg init blog .env',
    '# Name the environment, and correct which variables are secrets',
    "cg init shop production=deploy/vars --secrets 'PARTNER_*' --plain RELEASE_ID --yes",
  ])
    .argument('<name>', 'Name of the project and of the app')
    .argument('<files...>', 'One file for each environment: ENV.env, .env.ENV or ENV=FILE. Or a single .env')
    .option(
      '--secrets <patterns>',
      'Also store these comma-separated variables as secrets. * matches any text',
      addPatterns,
    )
    .option('--plain <patterns>', 'Keep these variables readable, although they look like secrets', addPatterns)
    .addOption(expandOption())
    .addOption(noExpandOption())
    .option('--yes', 'Carry out the plan without asking')
    .addOption(acceptOption())
    .addHelpText('after', '\nA second run creates only what is missing, and reports differences with exit code 1.')
    .action(withContext(init));

async function init(context: Context, name: string, args: readonly string[], options: Options): Promise<void> {
  const { out } = context;
  if (context.projectFlag !== undefined)
    abortCommand('failed', 'The first argument of cg init names the project. Remove --project.');
  if (/^\.env\b|\.env$/.test(name))
    abortCommand('failed', `${name} looks like a file. Name the project first: cg init NAME FILE...`);
  requirePortableName(name, 'project');
  const files: EnvFile[] = [];
  for (const argument of parseFileArguments(args)) files.push(await readEnvFile(argument, options));
  const setup = await findSetup(context, name, files);
  const plan = await planInit(context, setup, options);
  if (!isComplete(plan)) await confirmPlan(context, plan, options);

  const outcome = await carryOut(context, plan);
  const differences = await findDifferences(context, plan, outcome);
  if (outcome === 'awaits-approval')
    abortCommand('differs', [
      ...differences,
      `The config ${configKey} waits for approval, and the agent waits for it. See: cg requests${context.profileFlags}`,
    ]);
  if (differences.length > 0)
    abortCommand('differs', [
      ...differences,
      'Nothing is missing, and cg init overwrites nothing. Change a value with cg set, and a secret with cg secret set.',
    ]);
  const targets = setup.targets.map(({ label, keyFile, agentFile }) => ({ project: label, keyFile, agentFile }));
  out.object({ targets }, describeResult(context, plan));
}

async function confirmPlan({ api, out, risks }: Context, plan: Plan, { yes, plain }: Options): Promise<void> {
  accessSync(process.cwd(), constants.W_OK);
  await risks.review(findPlanRisks(plan));
  if (plain !== undefined) risks.dismiss('plain-password');
  const description = describePlan(plan, api.url);
  if (yes) out.message(description);
  else await requireConfirmation('Continue?', description);
}

async function carryOut(context: Context, plan: Plan): Promise<Outcome> {
  const base = plan.setup.base ?? (await createProject(context, plan.setup.name));
  try {
    return await createMissing(context, plan, base);
  } catch (error) {
    context.out.message('cg init stopped at the following error. Repeat the command to create what is missing.');
    throw error;
  }
}

async function findDifferences(
  { api }: Context,
  { setup, secretNames }: Plan,
  outcome: Outcome,
): Promise<readonly string[]> {
  const differences = setup.targets.flatMap(compareAgentFile);
  for (const target of setup.targets) {
    differences.push(...findReadableSecrets(target, secretNames));
    // The file may have been edited since an interrupted run stored its secrets.
    const usesEarlierSecrets = outcome === 'published' && target.storedSecrets.length > 0;
    if (target.config || usesEarlierSecrets) differences.push(...(await compareVariables(api, target)));
  }
  return differences;
}

function describeResult({ profileFlags }: Context, plan: Plan): readonly string[] {
  const { name, targets } = plan.setup;
  const inOrder = targets.toSorted((a, b) =>
    compareEnvironments(a.file.environment ?? null, b.file.environment ?? null),
  );
  const { label, agentFile } = inOrder.at(-1) ?? {};
  const summary = isComplete(plan)
    ? `${name} already matches the files. Nothing was changed.`
    : `${name} is ready. The key files are in .gitignore. Move the .env files away: they hold the secrets, and an app that loads them can ignore your changes.`;
  return [
    summary,
    'Start the app, with its own health URL and command:',
    `  cg agent --config ${agentFile} --health http://127.0.0.1:8000/health -- COMMAND`,
    'Try a change on a few instances first:',
    `  cg set '${configKey}#/NAME' VALUE --stages -p ${label}${profileFlags}`,
    'Require that for every change:',
    `  cg safeguards ${label} --stages${profileFlags}`,
  ];
}

import 'reflect-metadata';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { hardDeleteProject } from '../../apps/server/src/access/projects/commands/hard-delete-project.command';
import { updateProject, updateProjectV2 } from '../../apps/server/src/access/projects/commands/update-project.command';
import { environments } from '../../apps/server/src/access/projects/projects.table';
import { createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { deleteProjectV3 } from '../../apps/server/src/changes/change-requests/commands/delete-project.command';
import { restoreProjectV2 } from '../../apps/server/src/changes/change-requests/commands/restore-project.command';
import { createEnvironment } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { linkConfig } from '../../apps/server/src/content/shares/commands/link-config.command';
import { shareConfig } from '../../apps/server/src/content/shares/commands/share-config.command';
import type { ProposingNode } from '../support/storage/proposing-node';
import { accountGenerators } from './account-generators';
import { weightedGenerators } from './command-generators';
import { apiKeyOf, setUpCompany } from './company';
import { accessGenerators, playRandomly, repeat } from './company-runs';
import { findProductionChanges, type ProductionChange, productionNames } from './export-checker';
import type { GeneratorContext } from './generator-context';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import { commandRunner } from './protected-project';
import { frequentRemovalGenerators } from './removal-generators';
import { sharesConfigs } from './share-generators';
import { aStorableNode, auditorId, type ExportProduction } from './stored-export';

/**
 * Adds productions that can be deleted, because they are unprotected. One links a config of `platform/staging`, so that
 * the owner's base project matters too. Another is deleted already, so that a run has time to restore or purge it.
 */
async function addUnprotectedProductions(node: ProposingNode): Promise<void> {
  const run = commandRunner(node, 'productions');
  await run(createProject, { projectId: 'platform', name: 'platform', description: null, ...apiKeyOf('platform') });
  for (const [projectId, name] of [
    ['platform', 'staging'],
    ['dans', 'prod-eu'],
    ['dans', 'live'],
    ['platform', 'production'],
  ] as const) {
    const environmentId = `${projectId}-${name}`;
    await run(createEnvironment, { projectId, environmentId, name, description: null, ...apiKeyOf(environmentId) });
  }
  await run(deleteProjectV3, { projectId: 'platform-production', ifMatch: null });
  const source = { projectId: 'platform-staging', key: 'hosts' };
  await run(createConfig, { ...source, schemaId: 'any', closure: [], content: '1' });
  await run(shareConfig, { ...source, consumerId: 'dans-prod-eu' });
  const comparison = { isSameValue: false, checkedIndex: 0 };
  await run(linkConfig, { projectId: 'dans-prod-eu', key: 'hosts', sourceProjectId: source.projectId, ...comparison });
}

const aName = ({ pick }: GeneratorContext): string => pick.of([...productionNames, 'staging', 'retired', 'testing']);

function anEnvironment({ pick, state }: GeneratorContext): { readonly projectId: string; readonly ifMatch: null } {
  const ids = Array.from(state.of(environments).all(), ({ projectId }) => projectId);
  return { projectId: pick.of([...ids, 'nothing']), ifMatch: null };
}

/** These turn environments into productions and back, and delete and restore them. */
const lifecycleGenerators: readonly ProposalGenerator[] = [
  generatorFor(createEnvironment, (context) => {
    const environmentId = context.newId('project');
    const environment = { environmentId, name: aName(context), description: null, ...apiKeyOf(environmentId) };
    return { projectId: context.projectId(), ...environment };
  }),
  ...[updateProject, updateProjectV2].map((command) =>
    generatorFor(command, (context) => ({ ...anEnvironment(context), name: aName(context) })),
  ),
  generatorFor(deleteProjectV3, anEnvironment),
  generatorFor(restoreProjectV2, (context) => ({ projectId: context.deletedId('projects'), name: aName(context) })),
];

/** Only releases without shares proposed this version of the command. */
const hardDeletion = generatorFor(hardDeleteProject, (context) => {
  const payload = anEnvironment(context);
  return sharesConfigs(context.state, payload.projectId) ? { ...payload, projectId: 'nothing' } : payload;
});

/** The auditor must not be demoted, suspended or deleted before the export. */
const sparingAuditor =
  (generate: ProposalGenerator): ProposalGenerator =>
  (context) => {
    const proposal = generate(context);
    const isAboutAuditor = 'userId' in proposal.payload && proposal.payload.userId === auditorId;
    return isAboutAuditor ? { ...proposal, payload: { ...proposal.payload, userId: 'nothing' } } : proposal;
  };

/** All commands, mostly from system administrators, so that many are applied. */
const choices = [
  ...weightedGenerators,
  ...repeat(10, accessGenerators),
  ...repeat(4, accountGenerators),
  ...repeat(15, lifecycleGenerators),
  ...repeat(3, [hardDeletion, ...frequentRemovalGenerators]),
].map(sparingAuditor);

async function findOmission(
  exportProduction: ExportProduction,
  changes: readonly ProductionChange[],
): Promise<ProductionChange | undefined> {
  const ofAll = await exportProduction();
  const omittedFromAll = changes.find(({ index }) => !ofAll.has(index));
  if (omittedFromAll) return omittedFromAll;
  for (const [productionId, ownChanges] of Map.groupBy(changes, (change) => change.productionId)) {
    const ofOne = await exportProduction(productionId);
    const omitted = ownChanges.find(({ index }) => !ofOne.has(index));
    if (omitted) return omitted;
  }
  return undefined;
}

interface RunResult {
  /** The changes that the random commands made. */
  readonly changes: readonly ProductionChange[];
  readonly omitted: ProductionChange | undefined;
}

/** Exports only at the end, when roles have been revoked, and productions renamed, deleted or purged. */
async function runOnce(seed: number): Promise<RunResult> {
  const storable = await aStorableNode();
  const { node } = storable;
  try {
    await setUpCompany(node);
    await addUnprotectedProductions(node);
    const auditor = { userId: auditorId, email: 'auditor@example.com', name: null, passwordHash: 'hash' };
    await commandRunner(node, 'auditor')(createUser, { ...auditor, isAdmin: true });
    const setUpLength = node.log.length;
    await playRandomly(node, choices, seed);
    const changes = await findProductionChanges(node.log);
    const omitted = await findOmission(await storable.store(), changes);
    return { changes: changes.filter(({ index }) => index > setUpLength), omitted };
  } finally {
    await storable.close();
  }
}

export interface ExportResult {
  /** The types of the commands that changed the access review of a production. */
  readonly commands: readonly string[];
  /** The first change of a production that its export omits. The runs stop there. */
  readonly fault: string | undefined;
  readonly runs: number;
}

/** Runs random commands against a company, and checks its audit exports. Needs the PostgreSQL of the tests. */
export async function exportRuns(maxRuns: number, firstSeed = 1): Promise<ExportResult> {
  const types = new Set<string>();
  for (let runs = 1; runs <= maxRuns; runs++) {
    const seed = firstSeed + runs;
    const { changes, omitted } = await runOnce(seed);
    for (const { command, changed } of changes)
      if (changed === 'access review') types.add(command.replace(/@\d+$/, ''));
    if (!omitted) continue;
    const { command, index, changed, productionId } = omitted;
    const fault = `seed ${seed}: ${command} at ${index} changed the ${changed} of ${productionId}, but is not exported`;
    return { commands: [...types].sort(), fault, runs };
  }
  return { commands: [...types].sort(), fault: undefined, runs: maxRuns };
}

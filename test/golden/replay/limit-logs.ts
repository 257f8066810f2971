/** Logs that cross the limits which neither tests nor random commands reach. */
import { windowLength } from '../../../apps/server/src/storage/consensus/outcome-window';
import type { Step } from './replay-log';
import { anyVersion, apiKeyOf, schemaFields, ScriptedLog } from './scripted-log';

const projectId = 'p';
const names = (count: number): readonly string[] => Array.from({ length: count }, (_, n) => `n${n}`);

/** Audit summaries list ten names, and count the others. */
function listInSummaries(log: ScriptedLog, count: number): void {
  log.send('api-key.create@1', { projectId, name: 'key', configs: names(count), hash: 'key', hint: 'hint' });
  const account = { issuer: 'issuer', subject: 'kim', email: 'kim@example.com', name: null, newUserId: 'kim' };
  const session = { familyId: 'kim', tokenHash: 'kim', ttlMs: 60_000, token: 'sealed', newPasswordHash: '-' };
  log.send('account.sign-in@1', { ...account, ...session, groups: names(count), adminGroup: null }, null);

  for (const name of names(count))
    log.send('environment.create@1', { projectId, environmentId: name, name, description: null, ...apiKeyOf(name) });
  const identity = (id: string) => ({ id, ...apiKeyOf(id) });
  const environments = names(count).map((sourceId) => ({ sourceId, ...identity(`copy of ${sourceId}`) }));
  log.send('project.create-like@1', {
    projectId,
    name: 'copy',
    description: null,
    copy: identity('copy'),
    environments,
  });
  log.send('project.delete@1', { projectId, ifMatch: null });
  log.send('project.delete@3', { projectId, ifMatch: null });
}

function exceedGroupRoles(log: ScriptedLog): void {
  for (const group of names(101)) log.send('group-role.set@1', { projectId, group, role: 'viewer', when: 'new' });
}

function exceedTeamMembers(log: ScriptedLog): void {
  log.send('team.create@1', { teamId: 'team', name: 'team' });
  for (const userId of names(1_001)) {
    log.send('user.create@1', {
      userId,
      email: `${userId}@example.com`,
      isAdmin: false,
      name: null,
      passwordHash: '-',
    });
    log.send('team.add-member@1', { teamId: 'team', userId });
  }
}

function exceedRestartingApps(log: ScriptedLog): void {
  const round = {
    modIndex: null,
    round: '{}',
    turns: [{ holder: 'pod', summary: '{}' }],
    endedHolders: [],
    stop: null,
  };
  for (const app of names(202).toReversed()) log.send('restarts.record-turns@1', { projectId, app, ...round }, null);
}

/** Creates a config with the first content, and publishes each other one as a temporary change. */
function changeTemporarily(log: ScriptedLog, contents: readonly unknown[]): void {
  const config = { projectId, key: 'k', schemaId: 's', closure: [] };
  log.send('config.create@1', { ...config, content: JSON.stringify(contents[0]) });
  for (let count = 1; count < contents.length; count++) {
    const content = JSON.stringify(contents[count]);
    const item = { operation: 'update', ...config, content, namesSchema: false, ...anyVersion };
    const change = { title: 'Add a field', note: null, items: [item] };
    log.openTemporaryChange(`change ${count}`, change);
    log.send('changeset.apply@4', { changesetId: `change ${count}`, ...change, reverts: null, request: 'now' });
  }
}

function exceedTemporaryChanges(log: ScriptedLog): void {
  const contents = names(22).map((_name, count) => Object.fromEntries(names(count).map((name) => [name, 1])));
  changeTemporarily(log, contents);
}

/** Above 6,000 lines in both texts, another diff runs, which finds up to 150 added and removed lines. */
function editLongText(log: ScriptedLog, addedCount: number): void {
  const lines = names(3_100);
  const middle = lines
    .slice(1, -1)
    .toSpliced(2_000, 2)
    .toSpliced(1_000, 0, ...names(addedCount));
  changeTemporarily(log, [lines.join('\n'), ['first', ...middle, 'last'].join('\n')]);
}

function exceedRotatedConfigs(log: ScriptedLog): void {
  const secret = { projectId, name: 'one', sealed: 'a~secret' };
  log.send('secret.put@1', { ...secret, version: 1, expectedVersion: null, checkedIndex: log.index });
  const config = { projectId, schemaId: 's', closure: [], content: '{"$secret":"one"}', secrets: '{"one":1}' };
  const rotation = { ...secret, note: null, keepPrevious: true, stages: '[{"percent":100,"seconds":1}]' };
  for (const [position, key] of names(201).entries()) {
    log.send('config.create@1', { ...config, key });
    if (position < 199) continue;
    log.send('request.open-rotation@1', { ...rotation, requestId: key });
    log.send('rollout.start@2', { requestId: key, isDue: false, checkedIndex: log.index, apps: [] });
    log.send('secret.delete@1', { projectId, name: 'one', expectedVersion: null });
  }
}

function takeBuiltInSchemaName(log: ScriptedLog): void {
  for (const name of ['any-json', 'any-json~2']) log.send('schema.create@1', { schemaId: name, name, ...schemaFields });
  log.send('delegation.set@1', { projectId, editorsCreateConfigs: true });
}

/** Retries a command around the index at which its outcome is evicted. */
function retryAfter(distance: number): readonly Step[] {
  const { steps } = new ScriptedLog();
  const last = steps.at(-1)!;
  const retry = { ...last, index: last.index + distance };
  const between = { ...steps[0]!, index: retry.index - 1 };
  const late = {
    ...retry,
    index: retry.index + 1,
    envelope: { ...last.envelope, id: 'late', birthIndex: last.index + 1 },
  };
  return [...steps, between, retry, late];
}

export function limitLogs(): readonly (readonly Step[])[] {
  const scripts = [
    ...[10, 11, 12].map((count) => (log: ScriptedLog) => listInSummaries(log, count)),
    exceedGroupRoles,
    exceedTeamMembers,
    exceedRestartingApps,
    exceedTemporaryChanges,
    exceedRotatedConfigs,
    takeBuiltInSchemaName,
    ...[1, 144, 145].map((count) => (log: ScriptedLog) => editLongText(log, count)),
  ];
  const scripted = scripts.map((script) => {
    const log = new ScriptedLog();
    script(log);
    return log.steps;
  });
  return [...scripted, ...[-1, 0, 1].map((offset) => retryAfter(windowLength + offset))];
}

import { cgLists, cgWrites } from './cg-cases';
import type { GrowthCase } from './growth-case';
import { restLists, restWrites } from './rest-cases';

/** The writes come last, because they add data to the companies. */
export const growthCases: readonly GrowthCase[] = [...restLists, ...cgLists, ...restWrites, ...cgWrites];

const commands = (names: string): readonly string[] => names.split(', ').map((name) => `cg ${name}`);

/** The operations and commands that the benchmark omits, by reason. */
export const exclusions: Readonly<Record<string, readonly string[]>> = {
  'It reads or changes one thing, or one project with its at most 50 environments.': [
    ...commands('login, logout, get, flag check, set, unset, edit, delete, env create, link remove'),
    ...commands('secret set, secret undo, secret delete, retention show, retention set, retention off'),
    ...commands('project create, project rename, project delegate, project new-key, project delete, project restore'),
    ...commands('schema get, schema create, schema delete, schema restore'),
    ...commands('user create, user password, user delete, user restore, user erase, team create, team delete'),
    ...commands('role give, role take, api-key create, api-key revoke, token create, token revoke'),
    ...commands('webhook create, webhook new-secret, webhook delete, webhook restore'),
    'readConfig',
    'readSpringResource',
  ],
  'It covers one changeset, which has at most 200 configs.': [
    ...commands('requests show, requests reopen, requests comment, requests delete-comment, requests update'),
    ...commands('requests expire, approve, reject, publish, withdraw'),
    ...commands('rollout start, rollout status, rollout pause, rollout resume, rollout halt, rollout finish'),
    ...[
      'getChangeset',
      'revertChangeset',
      'openRequest',
      'getRequest',
      'editRequest',
      'approveRequest',
      'rejectRequest',
    ],
    ...[
      'withdrawRequest',
      'updateRequest',
      'reopenRequest',
      'publishRequest',
      'expireRequest',
      'confirmEmergency',
      'createRotation',
    ],
  ],
  'It keeps running, or waits for events.': [
    ...commands('watch, wait, run, agent'),
    ...['watchByHeader', 'watchByPath', 'watchProject'],
  ],
  'It does not depend on the size of the company.': [
    ...commands('cluster status, cluster add, cluster promote, cluster remove, completion'),
    ...['listProblems', 'getMetrics'],
  ],
  'It lists the projects that can no longer be restored, which takes longer than a run.': [
    'listDeletedProjects',
    'cg project erase',
  ],
  'It looks up at most 100 users of an identity provider by ID.': ['getPeople'],
  'It sends one request, whose operation is measured.': commands('api, schema change'),
};

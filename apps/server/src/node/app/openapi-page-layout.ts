import type { OpenAPIObject } from '@nestjs/swagger';
import { exampleNodeUrl } from '../../delivery/read/watch/watch.docs';
import { operationsOf } from './openapi-examples';

const walkthrough = `### Your first rollout

The operations for these steps are under *Getting started* below. Open each, fill in the placeholders, and press *Execute*.

1. **Log in.** The first password is in the file \`admin-password\` in the node's data directory, by default \`./data\`. The demo prints its own login.
   Copy the \`accessToken\`, press *Authorize*, and paste it under *bearer*. Repeat this when it expires, by default after 15 minutes.
2. **Create a project**, and save its \`id\` and \`apiKey\`.
3. **Create a schema**, and then **a config** with both IDs.
4. **Connect an instance** for the rollout to try the change on. In a terminal, with your \`apiKey\`, start a service that prints the config
   (npm 12 or later also needs \`--allow-remote=root\`):
   \`\`\`sh
   npm install --global ${exampleNodeUrl}/downloads/config-guardian-cli.tgz
   echo API_KEY > shop.key
   cg agent --url ${exampleNodeUrl} --api-key-file shop.key --app shop --keys database.primary --restart \\
     --health http://127.0.0.1:3000/ --write database.primary=shop-database.json \\
     -- node -e "console.log(fs.readFileSync('shop-database.json', 'utf8'));
       http.createServer((request, response) => response.end()).listen(3000, '127.0.0.1')"
   \`\`\`
5. **Open a change request**, and **start a rollout** with its \`id\` and \`hash\`. If you skipped step 4, choose the example
   *Publish if no instance is connected*.
6. **Get the rollout** until its \`state\` is \`finished\`. Then **read the config** \`database.primary\` with the \`apiKey\`, as a service would.`;

const gettingStartedTag = { name: 'Getting started', description: 'The steps of your first rollout, in order.' };
const gettingStartedOperations = [
  'login',
  'createProject',
  'createSchema',
  'createConfig',
  'openRequest',
  'startRollout',
  'getRollout',
  'readConfig',
];

const activityTag = { name: 'Activity', description: 'Recent changes of every kind, and how to undo them.' };
const activityOperations = ['listActivity', 'proposeUndo', 'proposeRestoration'];

/** The tags in order of use, each with its leading operations. Other operations follow in the document's order. */
const sections: Readonly<Record<string, readonly string[]>> = {
  [gettingStartedTag.name]: gettingStartedOperations,
  Authentication: ['login', 'getMe', 'refreshTokens', 'logout', 'listSessions', 'endSessions'],
  Projects: ['createProject', 'listProjects', 'getProject', 'updateProject', 'deleteProject', 'restoreProject'],
  Schemas: ['createSchema', 'listSchemas', 'getSchema', 'validateWithSchema', 'assessSchemaImpact'],
  Configs: ['createConfig'],
  Read: ['readConfig'],
  Secrets: ['putSecret', 'listSecrets', 'createRotation', 'undoSecret'],
  Environments: ['createEnvironment'],
  'Shared configs': ['shareConfig', 'listShares', 'linkConfig', 'listLinks', 'unlinkConfig', 'unshareConfig'],
  Changesets: ['createChangeset'],
  Requests: [
    'openRequest',
    'listRequests',
    'getRequest',
    'editRequest',
    'approveRequest',
    'rejectRequest',
    'publishRequest',
    'withdrawRequest',
    'updateRequest',
    'reopenRequest',
    'expireRequest',
    'confirmEmergency',
    'addComment',
    'listComments',
    'deleteComment',
    'setProtection',
  ],
  Rollouts: ['startRollout', 'getRollout', 'listRollouts'],
  [activityTag.name]: activityOperations,
  Users: ['createUser', 'listUsers', 'getUser', 'updateUser', 'deleteUser', 'restoreUser'],
  Teams: ['createTeam', 'addTeamMember', 'listTeams', 'getTeam'],
  Roles: ['grantRole', 'listRoles', 'changeRole', 'revokeRole', 'grantTeamRole', 'grantGroupRole'],
  'API tokens': ['createToken'],
  Webhooks: ['createWebhook'],
  Audit: [],
  Retention: [],
  Cluster: [],
  Operations: ['getHealth', 'getReadiness', 'getMetrics'],
};

export const tagOrder: readonly string[] = Object.keys(sections);
export const operationOrder: readonly string[] = Object.values(sections).flat();

/**
 * Adds the walkthrough and the tags that only /docs has. The published document keeps its tags, because generators name
 * classes and modules after them: moving an operation there would break the programs that call it.
 */
export function addPageSections(document: OpenAPIObject): void {
  document.info.description = `${document.info.description}\n\n${walkthrough}`;
  document.tags?.push(gettingStartedTag, activityTag);
  for (const operation of operationsOf(document)) {
    const { operationId = '', tags = [] } = operation;
    if (gettingStartedOperations.includes(operationId)) operation.tags = [gettingStartedTag.name, ...tags];
    if (activityOperations.includes(operationId)) operation.tags = [activityTag.name];
  }
}

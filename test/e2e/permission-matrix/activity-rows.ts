import { unique } from '../../support/node/remote-world';
import { type Row, row } from './row';
import * as may from './rules';

/** Operations that read the history or propose changes without applying them. */
export const activityRows: Readonly<Record<string, Row>> = {
  compareConfigs: row(may.members, ({ project: { id } }) => ({ query: `?left=${id}&right=${id}` })),
  listActivity: row(may.anyUser),
  'listActivity of a project': row(may.members, ({ project }) => ({ query: `?projectId=${project.id}` })),
  proposeUndo: row(may.membersOfChangeset, async ({ world, project, schema }) => {
    const { modIndex: index } = await world.aConfig(project, schema);
    return { parameters: { index } };
  }),
  proposeRestoration: row(may.members, () => ({ body: { at: new Date(0).toISOString() } })),
  proposeReplacement: row(may.anyUser, () => ({ body: { find: unique('nothing'), replace: '' } })),
};

import type { Response, Test } from 'supertest';
import type { Method, Session, TestProject, TestSchema, World } from '../../support/node/world';

/** The fixture for the problem cases: a project with one config and one viewer. */
export class ProblemFixture {
  private constructor(
    readonly world: World,
    readonly project: TestProject,
    readonly schema: TestSchema,
    readonly viewer: Session,
    readonly key: string,
  ) {}

  static async open(world: World): Promise<ProblemFixture> {
    const project = await world.aProject();
    const schema = await world.aSchema();
    const viewer = await world.aMember(project, 'viewer');
    const { key } = await world.aConfig(project, schema);
    return new ProblemFixture(world, project, schema, viewer, key);
  }

  projectPath(path: string): string {
    return `/v1/projects/${this.project.id}${path}`;
  }

  configPath(path = ''): string {
    return this.projectPath(`/configs/${this.key}${path}`);
  }

  asAdmin(method: Method, path: string, body?: object): Test {
    return this.world.asAdmin(method, path).send(body);
  }

  asViewer(method: Method, path: string, body?: object): Test {
    return this.world.as(this.viewer, method, path).send(body);
  }

  /** Sends the body verbatim. */
  sendText(method: Method, path: string, body: string): Test {
    return this.world.asAdmin(method, path).type('application/json').send(body);
  }

  validateContent(json: string): Test {
    return this.sendText('post', this.configPath('/validate'), `{"content":${json}}`);
  }
}

export interface Case {
  readonly description: string;
  readonly status: number;
  readonly code: string;
  readonly send: (shop: ProblemFixture) => Promise<Response>;
  /** The exact set of locations that `errors` must list, in any order. */
  readonly errorLocations?: readonly Readonly<Record<string, unknown>>[];
}

type Send = Case['send'];

/** Returns a factory for cases with this status and code. */
export const cases =
  (status: number, code: string) =>
  (what: string, send: Send, errorLocations?: Case['errorLocations']): Case => ({
    description: what,
    status,
    code,
    send,
    ...(errorLocations && { errorLocations }),
  });

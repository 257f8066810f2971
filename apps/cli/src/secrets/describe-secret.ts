import { secretPlaces } from '@config-guardian/values';
import type { Context } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { requireConfig } from '../configs/stored-config';
import { describeProcesses } from '../deletions/deletion-preview';
import type { Instances } from '../programs/wait-for-version.command';
import type { Project } from '../projects/find-project';
import type { Secret } from './secrets';
import { describePlaceOf } from './secrets';

const mostNamed = 10;

const listed = (keys: readonly string[]): string =>
  keys.slice(0, mostNamed).join(', ') + (keys.length > mostNamed ? ` and ${keys.length - mostNamed} more` : '');

type SecretContext = Pick<Context, 'api' | 'out' | 'target'>;

/** Who gets the new value, or how a config comes to refer to the secret. */
export async function tellWhoGetsIt(
  { api, out, target }: SecretContext,
  project: Project,
  secret: Secret,
): Promise<void> {
  const { name, usedBy } = secret;
  const [first] = usedBy;
  if (first === undefined) {
    if (secret.namedBy.length === 0)
      out.tell(`No config refers to it yet: cg set 'KEY#/PLACE' --secret ${shellWord(name)}${target}`);
    return;
  }
  out.tell(
    `${usedBy.length === 1 ? 'This config has' : 'These configs have'} a new version with it: ${listed(usedBy)}.`,
  );
  const { items } = await api.get<Pick<Instances, 'items'>>(`/v1/projects/${project.id}/instances`);
  const running = items.filter(({ lost }) => !lost).length;
  if (running > 0)
    out.tell(`In use by ${describeProcesses(running)}. To wait until all have it: cg wait ${first}${target}`);
}

/** Configs that name the secret and get no value, with the commands that publish them again. */
export async function tellNamed({ api, out, target }: SecretContext, project: Project, secret: Secret): Promise<void> {
  const { name, namedBy } = secret;
  for (const key of namedBy.slice(0, mostNamed)) {
    const { content } = await requireConfig(api, project, key);
    const place = [...secretPlaces(content)].find((each) => each.name === name);
    if (!place) continue;
    const where = shellWord(describePlaceOf({ key, ...place }));
    out.tell(
      `${key} names ${name}, but is older than the first secret here, so services get the name. Publish it again: cg set ${where} --secret ${shellWord(name)}${target}`,
    );
  }
  if (namedBy.length > mostNamed) out.tell(`So do ${namedBy.length - mostNamed} more configs.`);
}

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

/** Reports which configs and instances get the new value, or how to reference the secret if none does. */
export async function tellWhoGetsIt(
  { api, out, target }: SecretContext,
  project: Project,
  secret: Secret,
): Promise<void> {
  const { name, usedBy } = secret;
  const [first] = usedBy;
  if (first === undefined) {
    if (secret.namedBy.length === 0)
      out.tell(`No config references it yet. To use it, run: cg set 'KEY#/PATH' --secret ${shellWord(name)}${target}`);
    return;
  }
  out.tell(
    'Published a new version of ' +
      `${usedBy.length === 1 ? 'the config that references' : 'the configs that reference'} it: ${listed(usedBy)}.`,
  );
  const { items } = await api.get<Pick<Instances, 'items'>>(`/v1/projects/${project.id}/instances`);
  const running = items.filter(({ lost }) => !lost).length;
  if (running > 0)
    out.tell(
      `In use by ${describeProcesses(running)}. To wait until all have the new value, run: cg wait ${first}${target}`,
    );
}

/** Warns about configs whose reference to the secret is not resolved, and shows how to republish them. */
export async function tellNamed({ api, out, target }: SecretContext, project: Project, secret: Secret): Promise<void> {
  const { name, namedBy } = secret;
  for (const key of namedBy.slice(0, mostNamed)) {
    const { content } = await requireConfig(api, project, key);
    const place = [...secretPlaces(content)].find((each) => each.name === name);
    if (!place) continue;
    const where = shellWord(describePlaceOf({ key, ...place }));
    out.tell(
      `${key} references ${name} but predates this project's first secret, so services get the unresolved ` +
        `reference. To republish it, run: cg set ${where} --secret ${shellWord(name)}${target}`,
    );
  }
  if (namedBy.length > mostNamed) out.tell(`The same applies to ${namedBy.length - mostNamed} more configs.`);
}

import { compareEnvironments, isProductionName, stageOfEnvironment } from '@config-guardian/values';
import type { ApiSchemas } from '../api/client';
import { UserText } from './user-text';

type Project = ApiSchemas['ProjectDto'];

const stageColours = { base: 'indigo', development: 'teal', staging: 'orange', production: 'grape' };
const fallbackColours = ['cyan', 'lime', 'violet'];

/** The colour depends only on the name, so it is the same everywhere. None is red, which means failing. */
function colourOf({ environment }: Pick<Project, 'environment'>): string {
  const stage = stageOfEnvironment(environment);
  if (stage !== 'unknown') return stageColours[stage];
  const sum = [...(environment ?? '')].reduce((total, letter) => total + (letter.codePointAt(0) ?? 0), 0);
  return fallbackColours[sum % fallbackColours.length] ?? 'cyan';
}

export const byStage = (a: Pick<Project, 'environment'>, b: Pick<Project, 'environment'>): number =>
  compareEnvironments(a.environment, b.environment);

export const isProduction = ({ environment }: Pick<Project, 'environment'>): boolean => isProductionName(environment);

/** The environment's name, or `base` for the base project. */
export const environmentNameOf = ({ environment }: Pick<Project, 'environment'>): string => environment ?? 'base';

/** Shows an environment's name in its colour, so that users do not change the wrong one. */
export const EnvironmentBadge = ({ project }: { project: Pick<Project, 'environment'> }) => (
  <span className="environment" data-colour={colourOf(project)} title={environmentNameOf(project)}>
    <UserText>{environmentNameOf(project)}</UserText>
  </span>
);

/** Returns `shop`, or `shop/production` for an environment. Only projects from a list have `parentName`. */
export const listedNameOf = ({ name, parentName }: Pick<Project, 'name' | 'parentName'>): string =>
  parentName ? `${parentName}/${name}` : name;

export interface NamedProject extends Pick<Project, 'environment'> {
  /** The name of the base project. Absent if the user cannot see it, or if the page already shows it. */
  readonly projectName?: string | null | undefined;
  /** Marks a base project as such, where it could be mistaken for all of its environments. */
  readonly showsBase?: boolean | undefined;
}

export const fullNameOf = ({ projectName, environment }: NamedProject): string =>
  [projectName, environment].filter(Boolean).join('/');

/** Shows `shop/production`, with the environment in its colour. */
export function ProjectName({ projectName, environment, showsBase }: NamedProject) {
  const hasBadge = environment !== null || showsBase;
  return (
    <span>
      <UserText>{projectName}</UserText>
      {projectName && hasBadge && '/'}
      {hasBadge && <EnvironmentBadge project={{ environment }} />}
    </span>
  );
}

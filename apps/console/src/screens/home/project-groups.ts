import type { ApiSchemas } from '../../api/client';

type Project = ApiSchemas['ProjectOverviewDto'];

export interface ProjectGroup {
  readonly key: string;
  /** Undefined if the list needs no headings. */
  readonly title: string | undefined;
  readonly teamId: string | undefined;
  readonly projects: Project[];
}

/** Splits the projects, which the server has ordered, at each new section or team. */
export function toGroups(projects: readonly Project[]): readonly ProjectGroup[] {
  const groups = new Map<string, ProjectGroup>();
  const followsTeams = projects.some(({ section, team }) => team && (section === 'team' || section === 'own'));
  const titles = {
    failing: 'Failing',
    team: undefined,
    own: followsTeams ? 'Your other projects' : 'Your projects',
    other: 'Other projects',
  };
  // A project can move to another page while the pages load, and would then be listed twice.
  for (const project of new Map(projects.map((each) => [each.id, each])).values()) {
    const { section = 'own' } = project;
    const team = section === 'failing' ? undefined : project.team;
    const key = team?.id ?? section;
    const group = groups.get(key) ?? { key, title: team?.name ?? titles[section], teamId: team?.id, projects: [] };
    group.projects.push(project);
    groups.set(key, group);
  }
  const [first, second] = groups.values();
  const needsHeadings = second !== undefined || first?.teamId !== undefined || first?.key === 'failing';
  return Array.from(groups.values(), (group) => (needsHeadings ? group : { ...group, title: undefined }));
}

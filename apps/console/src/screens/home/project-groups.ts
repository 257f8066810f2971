import type { ApiSchemas } from '../../api/client';

type Project = ApiSchemas['ProjectOverviewDto'];

export interface ProjectGroup {
  readonly key: string;
  /** Undefined if the list needs no headings. */
  readonly title: string | undefined;
  readonly teamId: string | undefined;
  readonly projects: Project[];
}

/** Splits the projects, which the server has ordered, at each new section or team. Templates come last. */
export function toGroups(projects: readonly Project[]): readonly ProjectGroup[] {
  const groups = new Map<string, ProjectGroup>();
  const followsTeams = projects.some(({ section, team }) => team && (section === 'team' || section === 'own'));
  const titles = {
    failing: 'Failing',
    team: undefined,
    own: followsTeams ? 'Your other projects' : 'Your projects',
    other: 'Other projects',
    template: 'Templates',
  };
  // A project can move to another page while the pages load, and would then be listed twice.
  const distinct = [...new Map(projects.map((each) => [each.id, each])).values()];
  for (const project of distinct.sort((a, b) => Number(a.isTemplate ?? false) - Number(b.isTemplate ?? false))) {
    const section = project.isTemplate ? 'template' : (project.section ?? 'own');
    const team = section === 'failing' || section === 'template' ? undefined : project.team;
    const key = team?.id ?? section;
    const group = groups.get(key) ?? { key, title: team?.name ?? titles[section], teamId: team?.id, projects: [] };
    group.projects.push(project);
    groups.set(key, group);
  }
  const [first, second] = groups.values();
  const needsHeadings = second !== undefined || first?.teamId !== undefined || first?.key === 'failing';
  return Array.from(groups.values(), (group) => (needsHeadings ? group : { ...group, title: undefined }));
}

interface NewName {
  readonly name: string;
  readonly isEnvironment: boolean;
}

/**
 * Returns why a new name would be ambiguous, or undefined if it is not. Clients address an environment as
 * PROJECT/ENVIRONMENT, and show a base project as `base` among its environments.
 */
export function findNameProblem({ name, isEnvironment }: NewName): string | undefined {
  if (name.includes('/')) return 'must not contain "/", which separates a project from its environment';
  if (isEnvironment && name.toLowerCase() === 'base') return 'must not be "base", which stands for the base project';
  return undefined;
}

/** The lowest role comes first. */
export const roleNames = ['viewer', 'editor', 'admin'] as const;

const rankOf = (role: string): number => roleNames.findIndex((name) => name === role);

export const isLowerRole = (role: string, other: string): boolean => rankOf(role) < rankOf(other);

import type { ApiSchemas } from '../../api/client';

export type Role = ApiSchemas['RoleName'];

export const roleChoices: readonly { readonly value: Role; readonly label: string }[] = [
  { value: 'viewer', label: 'viewer: can view' },
  { value: 'editor', label: 'editor: can edit configs' },
  { value: 'admin', label: 'admin: full access' },
];

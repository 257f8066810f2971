import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { me, project } from '../../api/queries';

/** The project whose admins can edit a schema, or null if only system administrators can. */
export type Owner = string | null;

/** The user's permissions on schemas. */
export function useSchemaRights() {
  const { data: self } = useQuery(me());
  const isAdmin = self?.isAdmin === true;
  const own = (self?.roles ?? []).filter(({ role, parentId }) => role === 'admin' && parentId === undefined);
  return {
    isKnown: self !== undefined,
    isAdmin,
    /** The projects that can own a schema the user creates. System administrators can pick any project. */
    own,
    mayCreate: isAdmin || own.length > 0,
    mayChange: (owner: Owner | undefined): boolean => isAdmin || own.some(({ projectId }) => projectId === owner),
  };
}

/**
 * The project that would own a schema: an environment's base project, or the project itself. Undefined while loading.
 */
export function useOwnerFor(projectId: string | undefined): string | undefined {
  const { data: here } = useQuery({ ...project(projectId ?? ''), enabled: projectId !== undefined });
  return here && (here.parentId ?? here.id);
}

/** Null if the user has no access to the owner, undefined while loading. */
export function useNameOfOwner(owner: Owner | undefined): string | null | undefined {
  const { data: self } = useQuery(me());
  const held = self?.roles.find(({ projectId }) => projectId === owner);
  const isAsked = Boolean(owner) && held === undefined && self?.isAdmin === true;
  const { data: found } = useQuery({ ...project(owner ?? ''), enabled: isAsked });
  return held?.projectName ?? found?.name ?? (self && !isAsked ? null : undefined);
}

/** The owner of a new schema, and a setter. The owner is undefined if the user has to select one. */
export function useNewOwner(madeFor: string | undefined) {
  const [chosen, choose] = useState<Owner>();
  const { isAdmin, own, mayChange } = useSchemaRights();
  const base = useOwnerFor(madeFor);
  const usual = isAdmin ? null : own.length === 1 ? own[0]?.projectId : undefined;
  const proposed = madeFor === undefined ? usual : mayChange(base) ? base : undefined;
  return [chosen === undefined ? proposed : chosen, choose] as const;
}

/** The owner field of a create-schema request. */
export const ownedBy = (owner: Owner | undefined): { readonly projectId?: string } =>
  owner ? { projectId: owner } : {};

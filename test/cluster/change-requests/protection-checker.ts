/** A config version in the protected project, as stored in PostgreSQL. */
export interface Version {
  readonly key: string;
  readonly version: number;
  /** The schema ID and content, or null for a deletion. */
  readonly value: string | null;
  readonly index: number;
}

export interface RequestEvent {
  readonly requestId: string;
  readonly type: string;
  readonly actorId: string | null;
  readonly index: number;
}

/** A user gaining or losing a role in the project. */
export interface RoleChange {
  readonly userId: string;
  readonly isMember: boolean;
  readonly index: number;
}

export interface ProtectionHistory {
  /** The index at which the project was protected. */
  readonly since: number;
  readonly versions: readonly Version[];
  readonly events: readonly RequestEvent[];
  readonly roles: readonly RoleChange[];
}

export interface Verdict {
  /** The number of versions created by each kind of authorization. */
  readonly counts: Readonly<Record<'published' | 'emergency' | 'ended' | 'undone', number>>;
  readonly faults: readonly string[];
}

/**
 * Checks each version against the stored history alone, independently of the product's rules. It must come from a
 * change request that another user approved in its final form, an emergency change, an expiry, or an undo of the
 * previous version.
 */
export function checkProtection({ since, versions, events, roles }: ProtectionHistory): Verdict {
  const counts = { published: 0, emergency: 0, ended: 0, undone: 0 };
  const faults: string[] = [];
  const undone = new Set<string>();
  const valueOf = new Map(versions.map(({ key, version, value }) => [`${key} ${version}`, value]));
  const isMember = (userId: string, at: number): boolean =>
    roles.findLast((change) => change.userId === userId && change.index < at)?.isMember ?? false;

  for (const { key, version, value, index } of versions) {
    if (index < since) continue;
    const event = events.find((other) => other.index === index && other.type in counts);
    const name = `${key} version ${version}, index ${index}`;
    if (event?.type === 'emergency' || event?.type === 'ended') counts[event.type] += 1;
    else if (event?.type === 'published') {
      counts.published += 1;
      const requestEvents = events.filter((other) => other.requestId === event.requestId && other.index < index);
      const lastEdit = requestEvents.findLastIndex(({ type }) => type === 'opened' || type === 'edited');
      const author = requestEvents[0]?.actorId;
      const approvers = requestEvents
        .slice(lastEdit + 1)
        .filter((other) => other.type === 'approved' && other.actorId !== author);
      if (approvers.length === 0) faults.push(`${name}: its final content was not approved`);
      else if (!approvers.some(({ actorId }) => isMember(String(actorId), index)))
        faults.push(`${name}: the approver no longer had a role`);
    } else if (valueOf.get(`${key} ${version - 2}`) === value && !undone.has(`${key} ${version - 1}`)) {
      counts.undone += 1;
      undone.add(`${key} ${version}`);
    } else faults.push(`${name}: the change was not authorized`);
  }
  return { counts, faults };
}

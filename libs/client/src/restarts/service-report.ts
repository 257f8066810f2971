/** Describes the service that an agent starts, restarts or reloads. See "Report a service" in the client protocol. */
export interface ServiceReport {
  /** The log index of the published values that the service runs, or 0 if they are unknown. */
  readonly index: number;
  readonly candidates: readonly { readonly key: string; readonly rollout: string; readonly attempt: number }[];
  /** The time since the last start or reload. */
  readonly serviceUptimeMs: number;
  /** The time since the agent last ordered the service to end. */
  readonly stopAgeMs?: number;
}

/** Returns the fields that describe the service in a report. There are none unless the client is such an agent. */
export type ServiceFields = () => { readonly service?: ServiceReport };

const maxCandidates = 200;
const maxCandidateBytes = 12_288;

/** Reports the values as unknown if their candidates do not fit, because the node would reject the whole report. */
export function toServiceFields(service: ServiceReport | undefined): ReturnType<ServiceFields> {
  if (!service) return {};
  const { candidates } = service;
  const fits = candidates.length <= maxCandidates && JSON.stringify(candidates).length <= maxCandidateBytes;
  return { service: fits ? service : { ...service, index: 0, candidates: [] } };
}

import { release } from '../common/release';
import type { Environment } from '../common/settings/env';

export type ResourceSettings = Pick<Environment, 'serviceName' | 'nodeId' | 'resourceAttributes'>;

/** This node's OpenTelemetry resource attributes, shared by traces and metrics. */
export const resourceOf = ({
  serviceName,
  nodeId,
  resourceAttributes,
}: ResourceSettings): Readonly<Record<string, string>> => ({
  'service.name': 'config-guardian',
  'service.version': release,
  'service.instance.id': nodeId,
  ...resourceAttributes,
  ...(serviceName !== null && { 'service.name': serviceName }),
});

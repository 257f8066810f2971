import { release } from '../../common/release';
import type { Settings } from '../../common/settings/settings';

export type ResourceSettings = Pick<Settings, 'serviceName' | 'nodeId' | 'resourceAttributes'>;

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

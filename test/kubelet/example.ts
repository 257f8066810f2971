import { join } from 'node:path';
import { type KubernetesObject, objectsIn, root } from '../helm/chart';
import { settings } from './settings';

const images: Readonly<Record<string, string>> = {
  'config-guardian': settings.image,
  'config-guardian-agent': settings.agentImage,
  shop: settings.shopImage,
  report: settings.shopImage,
};

/** Reads a manifest of helm/examples. Only its images, node URLs, replicas and the probes' timeouts change. */
export function readExample(name: string, agentUrls: string, replicas?: number): readonly KubernetesObject[] {
  function adapt(key: string, value: unknown): unknown {
    if (key === 'replicas') return replicas;
    if (key === 'image') return images[String(value).replace(/:.*/, '')];
    if (key.endsWith('Probe')) return { ...(value as object), timeoutSeconds: settings.probeTimeoutSeconds };
    if (typeof value === 'string' && value.startsWith('--url=')) return `--url=${agentUrls}`;
    return value;
  }
  const objects = objectsIn(join(root, 'helm', 'examples', `${name}.yaml`));
  return JSON.parse(JSON.stringify(objects, adapt)) as KubernetesObject[];
}

export const describeApiKeySecret = (app: string, apiKey: string): object => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: `${app}-api-key` },
  stringData: { 'api-key': apiKey },
});

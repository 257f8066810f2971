// The environment variables of the kubelet tests. CONTRIBUTING.md describes them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../helm/chart';

const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string };
const { env } = process;

/** Without this variable, kubectl and Helm would use the developer's default cluster. */
function requireKubeconfig(): string {
  const path = env['KUBECONFIG'];
  if (!path) throw new Error('The kubelet tests create namespaces. Set KUBECONFIG to the file of a test cluster.');
  return path;
}

export const settings = {
  kubeconfig: requireKubeconfig(),
  image: env['KUBELET_IMAGE'] ?? `config-guardian:${version}`,
  agentImage: env['KUBELET_AGENT_IMAGE'] ?? `config-guardian-agent:${version}`,
  shopImage: env['KUBELET_SHOP_IMAGE'] ?? 'config-guardian-shop:test',
  valuesFile: env['KUBELET_VALUES'],
  probeTimeoutSeconds: Number(env['KUBELET_PROBE_SECONDS'] ?? 1),
  existingUrl: env['KUBELET_CG_URL'],
  existingPassword: env['KUBELET_CG_PASSWORD'],
} as const;

/** Only ends a wait that hangs. In an emulator, a node needs minutes to start. */
export const timeoutSeconds = 900;

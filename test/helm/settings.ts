import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { type Container, type KubernetesObject, onlyOfKind } from './chart';

/** Stand-ins for values that come from Kubernetes or from a Secret. */
export const podIp = '10.1.2.3';
const url = 'postgres://config:password@db.internal/config';
const jwtSecrets = '2026:a secret of more than thirty-two characters';

export const clusterDomain = 'config-guardian-peers.config.svc.cluster.local';

const api = aCertificateAuthority('clients').issue('*.config-guardian-peers.config.svc');

export const configOf = (objects: readonly KubernetesObject[]) =>
  onlyOfKind(
    objects.filter(({ metadata }) => metadata.name === 'config-guardian'),
    'ConfigMap',
  ).data;

/** The environment of the pod with this name, with made-up values for Secrets. */
export function podEnvironment({ env }: Container, nodeId: string): Readonly<Record<string, string>> {
  const hasVariable = (name: string) => env.some((variable) => variable.name === name);
  const literals = env.flatMap(({ name, value }) =>
    value === undefined || /^(RAFT_)?TLS_|_FILE$/.test(name)
      ? []
      : [[name, value.replaceAll('$(NODE_ID)', nodeId).replaceAll('$(POD_IP)', podIp)]],
  );
  const sharedDatabaseSecrets = { DATABASE_URL: url, JWT_SECRETS: jwtSecrets, ADMIN_PASSWORD: 'a password' };
  return {
    ...(Object.fromEntries(literals) as Record<string, string>),
    ...(hasVariable('REDIS_URL') && { REDIS_URL: 'redis://redis:6379/0' }),
    ...(hasVariable('TLS_CERT') && { TLS_CERT: api.cert, TLS_KEY: api.key }),
    HOST: '0.0.0.0',
    RAFT_LISTEN: '0.0.0.0:7400',
    NODE_ID: nodeId,
    ...(hasVariable('CLUSTER_SECRET_FILE')
      ? { CLUSTER_SECRET: 'a secret of more than sixteen characters' }
      : sharedDatabaseSecrets),
  };
}

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { root } from '../../helm/chart';
import type { SkipReason } from '../../support/runner/skip-reasons';
import type { ControlPlane } from './control-plane';

interface Volume {
  readonly name: string;
  readonly secret?: { readonly secretName: string; readonly items?: readonly { readonly key: string }[] };
  readonly configMap?: { readonly name: string };
  readonly persistentVolumeClaim?: { readonly claimName: string };
  readonly projected?: object;
}
interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: { readonly secretKeyRef?: { readonly name: string; readonly key: string } };
}
export interface Pod {
  readonly metadata: {
    readonly name: string;
    readonly namespace: string;
    readonly uid: string;
    readonly labels: Readonly<Record<string, string>>;
  };
  readonly spec: {
    readonly serviceAccountName: string;
    readonly volumes: readonly Volume[];
    readonly containers: readonly [
      {
        readonly name: string;
        readonly command: readonly string[];
        readonly args?: readonly string[];
        readonly env: readonly Variable[];
        readonly envFrom?: readonly { readonly configMapRef: { readonly name: string } }[];
        readonly readinessProbe?: { readonly periodSeconds: number; readonly failureThreshold: number };
        readonly volumeMounts: readonly { name: string; mountPath: string; subPath?: string; readOnly?: boolean }[];
      },
    ];
  };
  readonly status: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}
export type Variables = Record<string, string>;

/** Test-specific additions to a container. */
export interface SandboxOptions {
  /** Directories or files to mount read-only, by their path in the container. */
  readonly mounts?: Readonly<Variables>;
  readonly adjustEnv?: (env: Readonly<Variables>) => Variables;
}

export interface Container {
  readonly sandbox: ChildProcess;
  /** Sends SIGTERM to the container's command. bubblewrap does not forward signals. */
  terminate(): Promise<void>;
}

const isolation = ['--unshare-user', '--unshare-pid', '--uid', '1000', '--gid', '1000', '--die-with-parent'];

export const isRunning = ({ exitCode, signalCode }: ChildProcess): boolean => exitCode === null && signalCode === null;

export function withoutSandbox(): SkipReason {
  const { status } = spawnSync('bwrap', [...isolation, '--ro-bind', '/', '/', 'true'], { env: process.env });
  return status === 0 ? undefined : 'bubblewrap cannot create user namespaces on this machine';
}

/** The directory that backs a pod's volume. A claim's directory outlives the pod. */
export function volumeDirectory({ directory }: ControlPlane, { metadata, spec }: Pod, name: string): string {
  const claim = spec.volumes.find((volume) => volume.name === name)?.persistentVolumeClaim?.claimName;
  return join(directory, 'volumes', metadata.namespace, claim ?? `${metadata.uid}-${name}`);
}

/**
 * Runs a pod's main container under bubblewrap, as user 1000 with a read-only root. The image is this checkout at /app
 * plus the machine's own system directories.
 */
export async function runContainer(plane: ControlPlane, pod: Pod, options: SandboxOptions): Promise<Container> {
  const [{ command, args = [], volumeMounts }] = pod.spec.containers;
  const mounts: string[] = [];
  for (const { name, mountPath, subPath = '', readOnly } of volumeMounts) {
    const directory = join(volumeDirectory(plane, pod, name), subPath);
    mkdirSync(directory, { recursive: true });
    const volume = pod.spec.volumes.find((each) => each.name === name)!;
    for (const [file, content] of Object.entries(await filesOf(plane, pod, volume)))
      writeFileSync(join(directory, file), content);
    mounts.push(readOnly ? '--ro-bind' : '--bind', directory, mountPath);
  }
  const system = ['/usr', '/bin', '/lib', '/lib64', '/etc', dirname(process.execPath)].map((path) => [path, path]);
  const readOnly = [...system, ['/app', root], ...Object.entries(options.mounts ?? {})];
  const env = await environmentOf(plane, pod);
  const flags = [
    isolation,
    ['--as-pid-1', '--info-fd', '3'],
    ['--proc', '/proc', '--dev', '/dev'],
    mounts,
    readOnly.flatMap(([path, source]) => ['--ro-bind-try', source!, path!]),
    ['--remount-ro', '/', '--chdir', '/app'],
    ['--setenv', 'PATH', `${dirname(process.execPath)}:/usr/bin:/bin`],
  ];
  const sandbox = spawn('bwrap', [...flags.flat(), ...command, ...args], {
    env: { PATH: process.env['PATH'], ...env, ...options.adjustEnv?.(env) },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const info = text(sandbox.stdio[3] as Readable);
  return {
    sandbox,
    async terminate() {
      const { 'child-pid': pid } = JSON.parse(await info) as { 'child-pid': number };
      if (isRunning(sandbox)) process.kill(pid, 'SIGTERM');
    },
  };
}

async function readData(plane: ControlPlane, pod: Pod, kind: 'secrets' | 'configmaps', name: string) {
  const path = `/api/v1/namespaces/${pod.metadata.namespace}/${kind}/${name}`;
  const { data } = (await plane.api<{ data: Variables }>('GET', path))!;
  if (kind === 'configmaps') return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]));
}

async function filesOf(plane: ControlPlane, pod: Pod, { secret, configMap, projected }: Volume): Promise<Variables> {
  if (configMap) return readData(plane, pod, 'configmaps', configMap.name);
  if (secret) {
    const data = await readData(plane, pod, 'secrets', secret.secretName);
    return secret.items ? Object.fromEntries(secret.items.map(({ key }) => [key, data[key]!])) : data;
  }
  if (!projected) return {};
  // The only projected volume is the one that Kubernetes adds for the service account.
  const path = `/api/v1/namespaces/${pod.metadata.namespace}/serviceaccounts/${pod.spec.serviceAccountName}/token`;
  const { status } = (await plane.api<{ status: { token: string } }>('POST', path, { spec: {} }))!;
  return { token: status.token, ...(await readData(plane, pod, 'configmaps', 'kube-root-ca.crt')) };
}

async function environmentOf(plane: ControlPlane, pod: Pod): Promise<Variables> {
  const [{ env, envFrom = [] }] = pod.spec.containers;
  const variables: Variables = {
    NODE_ENV: 'production',
    DATA_DIR: '/data',
    KUBERNETES_SERVICE_HOST: '127.0.0.1',
    KUBERNETES_SERVICE_PORT: String(plane.port),
  };
  for (const { configMapRef } of envFrom)
    Object.assign(variables, await readData(plane, pod, 'configmaps', configMapRef.name));
  for (const { name, value, valueFrom } of env) {
    const reference = valueFrom?.secretKeyRef;
    if (reference) variables[name] = (await readData(plane, pod, 'secrets', reference.name))[reference.key]!;
    // The StatefulSet's only field reference is to the pod's name.
    else if (valueFrom) variables[name] = pod.metadata.name;
    else variables[name] = value!.replaceAll(/\$\((\w+)\)/g, (match, other: string) => variables[other] ?? match);
  }
  return variables;
}

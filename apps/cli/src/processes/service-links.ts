// Recognizes the variables that Kubernetes gives a pod for each Service in its namespace, such as
// `REDIS_PORT=tcp://10.96.0.12:6379`. Nobody has chosen them, so a config wins over them, as it does with `envFrom`.

/** Kubernetes sets one such variable for each port of a Service. Its value is the Service's IP address. */
const addressName = /^(.+)_PORT_(\d+)_(TCP|UDP|SCTP)_ADDR$/;

/** The value decides too, because the pod's `env` can set a variable of the same name. */
export function isServiceLink(name: string, variables: NodeJS.ProcessEnv): boolean {
  return Object.keys(variables).some((otherName) => {
    const linkValue = findLinkValue(name, otherName, variables[otherName] ?? '');
    return linkValue !== undefined && linkValue === variables[name];
  });
}

/** Returns the value that Kubernetes would give `name`, if `source` is the address variable of the same Service. */
function findLinkValue(name: string, source: string, address: string): string | undefined {
  const [, service, port, protocol] = addressName.exec(source) ?? [];
  if (service === undefined || protocol === undefined) return undefined;
  // A port that has a name gets a further variable, such as `REDIS_SERVICE_PORT_METRICS`.
  if (name.startsWith(`${service}_SERVICE_PORT_`)) return port;
  const scheme = protocol.toLowerCase();
  const url = `${scheme}://${address.includes(':') ? `[${address}]` : address}:${port}`;
  const portPrefix = `${service}_PORT_${port}_${protocol}`;
  const links = new Map([
    [`${service}_SERVICE_HOST`, address],
    [`${service}_SERVICE_PORT`, port],
    [`${service}_PORT`, url],
    [portPrefix, url],
    [`${portPrefix}_PROTO`, scheme],
    [`${portPrefix}_PORT`, port],
    [`${portPrefix}_ADDR`, address],
  ]);
  return links.get(name);
}

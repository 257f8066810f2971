// The agent's `--ready-listen` port. `/ready` tells a load balancer whether to send requests to the agent's service,
// and `/live` tells a supervisor whether to leave the agent running. See service-turns.ts.
import { type OpenPort, openListener } from '../http/listener';
import { type Reply, sendReply } from '../http/reply';

interface ServiceStatus {
  readonly isReady: boolean;
  readonly isLive: boolean;
}

const maxConnections = 1_000;

/** Each response closes its connection, so that idle clients on the network cannot use up `maxConnections`. */
const textReply = (status: number, body: string): Reply => ({
  status,
  type: 'text/plain',
  headers: { Connection: 'close' },
  body: `${body}\n`,
});

/**
 * Serves `/ready` and `/live` at the address `listen`, such as `0.0.0.0:8017`. It accepts any method, because HAProxy
 * probes with OPTIONS unless it is told otherwise.
 */
export function openReadyPort(listen: string, service: ServiceStatus): Promise<OpenPort> {
  const replyTo = (target = ''): Reply => {
    const [path] = target.split('?');
    if (path === '/ready') return service.isReady ? textReply(200, 'ready') : textReply(503, 'not ready');
    if (path === '/live') return service.isLive ? textReply(200, 'live') : textReply(503, 'not live');
    return textReply(404, 'This port serves only /ready and /live.');
  };
  return openListener(
    { listen, allowRemote: true },
    {
      maxConnections,
      // This port reveals no configs, so it skips the checks that keep web pages out. Probes often lack a Host header.
      servesNoValues: true,
      respond: (request, response) => sendReply(request, response, replyTo(request.url)),
      errorReply: () => textReply(503, 'not ready'),
    },
  );
}

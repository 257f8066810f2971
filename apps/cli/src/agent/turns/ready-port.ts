// The agent's `--ready-listen` port, which tells a load balancer whether to send requests to the agent's service. The
// service is ready while it is healthy, and is not about to restart or stop (see turn-taker.ts).
import { type OpenPort, openListener } from '../http/listener';
import { type Reply, sendReply } from '../http/reply';

const maxConnections = 1_000;

/** Each response closes its connection, so that idle clients on the network cannot use up `maxConnections`. */
const textReply = (status: number, body: string): Reply => ({
  status,
  type: 'text/plain',
  headers: { Connection: 'close' },
  body: `${body}\n`,
});

/**
 * Serves `/ready` at the address `listen`, such as `0.0.0.0:8017`. It accepts any method, because HAProxy probes with
 * OPTIONS unless it is told otherwise.
 */
export function openReadyPort(listen: string, isReady: () => boolean): Promise<OpenPort> {
  const replyTo = (target = ''): Reply => {
    if (target.split('?')[0] !== '/ready') return textReply(404, 'This port serves only /ready.');
    return isReady() ? textReply(200, 'ready') : textReply(503, 'not ready');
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

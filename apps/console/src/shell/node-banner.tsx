import { Alert } from '@mantine/core';
import { health } from '../api/node-health';
import { useSubject } from '../api/subject';
import { Icon } from '../ui/icons';

/** Reports a problem with the node, and what still works. */
export function NodeBanner() {
  const state = useSubject(health);
  if (state.status === 'healthy') return null;
  const message = {
    unreachable: 'This node is not responding. Your edits are not lost, and the page will reconnect automatically.',
    noQuorum:
      'This node cannot reach a quorum of the cluster, or the shared PostgreSQL database. You are seeing its ' +
      'local state, and publishing is disabled until it reconnects.',
    unready: `This node is not ready: ${state.status === 'unready' ? state.reason : ''}`,
  }[state.status];
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" mb="md">
      {message}
    </Alert>
  );
}

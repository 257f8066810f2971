import { Alert } from '@mantine/core';
import { health } from '../api/node-health';
import { useSubject } from '../api/subject';
import { Icon } from '../ui/icons';

/** Reports a problem with the node, and what still works. */
export function NodeBanner() {
  const state = useSubject(health);
  if (state.is === 'healthy') return null;
  const told = {
    unreachable: 'This node is not responding. Your edits are not lost, and the page will reconnect automatically.',
    noQuorum:
      'This node cannot reach a quorum of the cluster, or the shared PostgreSQL database. You are seeing its ' +
      'local state, and publishing is disabled until it reconnects.',
    unready: `This node is not ready: ${state.is === 'unready' ? state.reason : ''}`,
  }[state.is];
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" mb="md">
      {told}
    </Alert>
  );
}

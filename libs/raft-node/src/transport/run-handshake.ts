import type { Socket } from 'node:net';
import { FrameSocket } from './frame-socket';
import type { Agreement, Handshake } from './handshake';
import type { ConnectionRejection } from './connection-rejection';
import type { TransportCounters } from './transport-counters';

export interface HandshakeEvents {
  /** Called before the next frame is read, so that the socket's new owner misses none. */
  onAgreement(socket: FrameSocket, agreement: Agreement): void;
  /** Called if the connection closes during the handshake. `rejection` is set if this side rejected the peer. */
  onFailure(reason: string, rejection: ConnectionRejection | null): void;
}

/** Runs a handshake on a connected socket. The caller must enforce a timeout. */
export function runHandshake(
  socket: Socket,
  handshake: Handshake,
  counters: TransportCounters,
  peerName: string,
  events: HandshakeEvents,
): FrameSocket {
  const frameSocket = new FrameSocket(socket, counters, peerName, {
    onFrame: (type, payload) => {
      const { send, agreement, rejection } = handshake.receive(type, payload);
      if (send !== undefined) frameSocket.write(send);
      if (rejection !== undefined) frameSocket.rejectAfterFlush(rejection);
      if (agreement === undefined) return;
      counters.connections += 1;
      frameSocket.peerName = `${agreement.peer.nodeId} at ${peerName}`;
      events.onAgreement(frameSocket, agreement);
    },
    onBytes: () => undefined,
    onDrain: () => undefined,
    onClose: () => events.onFailure(frameSocket.reason, frameSocket.rejection),
  });
  const firstFrame = handshake.begin();
  if (firstFrame !== null) frameSocket.write(firstFrame);
  return frameSocket;
}

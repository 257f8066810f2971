import type { IncomingMessage } from 'node:http';
import { EventParser, type StreamBlock } from '../../../../libs/client/src/http/event-parser';

/** Nodes send a heartbeat every 10 seconds. */
const idleTimeoutMs = 30_000;

/** Yields events until the stream ends or has been idle for too long. */
export async function* readEvents(stream: IncomingMessage): AsyncGenerator<StreamBlock, void> {
  stream.socket.setTimeout(idleTimeoutMs, () => stream.destroy(new Error('the node stopped sending heartbeats')));
  const blocks: StreamBlock[] = [];
  const parser = new EventParser((block) => void blocks.push(block));
  for await (const chunk of stream) {
    parser.push(chunk as Buffer);
    yield* blocks.splice(0);
  }
}

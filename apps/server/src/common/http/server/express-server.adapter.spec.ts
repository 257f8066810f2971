import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Express } from 'express';
import request from 'supertest';
import { ExpressServerAdapter } from './express-server.adapter';

describe('the HTTP server', () => {
  it('creates requests and responses whose prototypes Express does not have to replace', async () => {
    const adapter = new ExpressServerAdapter();
    adapter.initHttpServer({});
    const server = adapter.getHttpServer() as Server;
    const seen: unknown[][] = [];
    const recordPrototypes = (...messages: [IncomingMessage, ServerResponse]): void =>
      void seen.push(messages.map((message): unknown => Object.getPrototypeOf(message)));
    server.prependListener('request', recordPrototypes);
    adapter.getInstance<Express>().get('/', (incoming, response) => {
      recordPrototypes(incoming, response);
      response.json(incoming.query);
    });

    await request(server).get('/?name=value').expect(200, { name: 'value' });

    const [before = [], after = []] = seen;
    expect(before.map((prototype, position) => prototype === after[position])).toEqual([true, true]);
  });
});

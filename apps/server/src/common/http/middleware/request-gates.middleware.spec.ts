import express from 'express';
import request from 'supertest';
import { requireReadiness } from './request-gates.middleware';

describe('a node that is not ready', () => {
  const app = express()
    .use(requireReadiness({ reason: "The node's state has diverged." }))
    .get(['/v1/projects', '/health'], (_request, response) => void response.send('ok'));

  it.each(['/v1/projects', '/V1/projects', '/V1/Projects/?consistency=local'])('returns 503 for %s', async (path) => {
    const { body } = await request(app).get(path).expect(503);
    expect(body.code).toBe('not-ready');
  });

  it('still serves probes', () => request(app).get('/health').expect(200));
});

import { JsonText, jsonText } from '@config-guardian/values';
import { Controller, Post } from '@nestjs/common';
import { APP_INTERCEPTOR, Reflector } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import type { Request } from 'express';
import request from 'supertest';
import { Deadline } from '../deadline';
import { ResponseInterceptor } from './response.interceptor';
import { compressionMiddleware } from './middleware/compression.middleware';
import { isLargeResponse, streamResponse } from './large-response';

const item = (n: number) => ({ key: `k${n}`, note: undefined, changes: new JsonText('[1.0]'), errors: [], at: null });
const importResult = (count: number) => ({
  valid: true,
  schemas: ['"any"'],
  changesets: [{ title: 'Import', items: Array.from({ length: count }, (_, n) => item(n)) }, { items: [] }],
});

async function serialize(body: object): Promise<{ readonly text: string; readonly chunkCount: number }> {
  const chunks: Buffer[] = [];
  for await (const chunk of streamResponse(body).getStream()) chunks.push(chunk as Buffer);
  return { text: Buffer.concat(chunks).toString(), chunkCount: chunks.length };
}

@Controller()
class Imports {
  @Post('import')
  import() {
    return importResult(5_000);
  }
}

describe('a large response', () => {
  it.each(['gzip', 'identity'])('is delivered as ordinary JSON with Accept-Encoding: %s', async (coding) => {
    const interceptor = new ResponseInterceptor(
      new Reflector(),
      () => 7,
      () => 0,
    );
    const module = await Test.createTestingModule({
      controllers: [Imports],
      providers: [{ provide: APP_INTERCEPTOR, useValue: interceptor }],
    }).compile();
    const app = module.createNestApplication({ logger: false });
    app.use(compressionMiddleware());
    app.use((incoming: Request, _response: unknown, next: () => void) => {
      Object.assign(incoming, { context: { deadline: Deadline.after(10_000), actorId: 'ada' } });
      next();
    });
    await app.init();
    const { body, headers } = await request(app.getHttpServer()).post('/import').set('Accept-Encoding', coding);
    expect(body).toEqual(JSON.parse(jsonText(importResult(5_000))));
    expect(headers).toMatchObject({ 'content-type': 'application/json; charset=utf-8', 'x-config-index': '7' });
    expect(headers['content-encoding']).toBe(coding === 'gzip' ? 'gzip' : undefined);
    await app.close();
  });

  it('streams the same JSON in chunks', async () => {
    const { text, chunkCount } = await serialize(importResult(20_000));
    expect(text).toBe(jsonText(importResult(20_000)));
    expect(chunkCount).toBeGreaterThan(10);
  });

  it('is detected by the size of its arrays, including nested ones', () => {
    expect(
      [importResult(200), { items: Array(200).fill('x') }, { text: 'x'.repeat(9_000) }].map(isLargeResponse),
    ).toEqual([false, false, false]);
    expect([importResult(1_001), { items: Array(1_001).fill('x') }].map(isLargeResponse)).toEqual([true, true]);
  });

  it('serializes top-level arrays, empty values and undefined', async () => {
    for (const body of [[], {}, [undefined, null, [[[[[1]]]]]], { a: undefined }])
      expect((await serialize(body)).text).toBe(jsonText(body));
  });
});

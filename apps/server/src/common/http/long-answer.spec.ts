import { JsonText, jsonText } from '@config-guardian/values';
import { Controller, Post } from '@nestjs/common';
import { APP_INTERCEPTOR, Reflector } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import type { Request } from 'express';
import request from 'supertest';
import { Deadline } from '../deadline';
import { AnswerInterceptor } from './answer.interceptor';
import { compressedAnswers } from './middleware/compressed-answers.middleware';
import { isLong, longAnswer } from './long-answer';

const item = (n: number) => ({ key: `k${n}`, note: undefined, changes: new JsonText('[1.0]'), errors: [], at: null });
const answer = (count: number) => ({
  valid: true,
  schemas: ['"any"'],
  changesets: [{ title: 'Import', items: Array.from({ length: count }, (_, n) => item(n)) }, { items: [] }],
});

async function textOf(body: object): Promise<{ readonly text: string; readonly pieces: number }> {
  const chunks: Buffer[] = [];
  for await (const chunk of longAnswer(body).getStream()) chunks.push(chunk as Buffer);
  return { text: Buffer.concat(chunks).toString(), pieces: chunks.length };
}

@Controller()
class Imports {
  @Post('import')
  import() {
    return answer(5_000);
  }
}

describe('a large response', () => {
  it.each(['gzip', 'identity'])('is delivered as ordinary JSON with Accept-Encoding: %s', async (coding) => {
    const interceptor = new AnswerInterceptor(
      new Reflector(),
      () => 7,
      () => 0,
    );
    const module = await Test.createTestingModule({
      controllers: [Imports],
      providers: [{ provide: APP_INTERCEPTOR, useValue: interceptor }],
    }).compile();
    const app = module.createNestApplication({ logger: false });
    app.use(compressedAnswers());
    app.use((asked: Request, _response: unknown, next: () => void) => {
      Object.assign(asked, { context: { deadline: Deadline.after(10_000), actorId: 'ada' } });
      next();
    });
    await app.init();
    const { body, headers } = await request(app.getHttpServer()).post('/import').set('Accept-Encoding', coding);
    expect(body).toEqual(JSON.parse(jsonText(answer(5_000))));
    expect(headers).toMatchObject({ 'content-type': 'application/json; charset=utf-8', 'x-config-index': '7' });
    expect(headers['content-encoding']).toBe(coding === 'gzip' ? 'gzip' : undefined);
    await app.close();
  });

  it('streams the same JSON in chunks', async () => {
    const { text, pieces } = await textOf(answer(20_000));
    expect(text).toBe(jsonText(answer(20_000)));
    expect(pieces).toBeGreaterThan(10);
  });

  it('is detected by the size of its arrays, including nested ones', () => {
    expect([answer(200), { items: Array(200).fill('x') }, { text: 'x'.repeat(9_000) }].map(isLong)).toEqual([
      ...[false, false, false],
    ]);
    expect([answer(1_001), { items: Array(1_001).fill('x') }].map(isLong)).toEqual([true, true]);
  });

  it('serializes top-level arrays, empty values and undefined', async () => {
    for (const body of [[], {}, [undefined, null, [[[[[1]]]]]], { a: undefined }])
      expect((await textOf(body)).text).toBe(jsonText(body));
  });
});

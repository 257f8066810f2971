import type { ConfigEntity } from '../configs/config.entity';
import type { LargeAnswer } from './large-answer';
import { PreparedAnswers } from './prepared-answers';

const aRow = (version: number) => ({ key: 'app', version, content: '{"port":80}', modIndex: version }) as ConfigEntity;

describe('the answers of the read API', () => {
  it.each([
    ['plain', '{"key":"app","version":1,"content":{"port":80}}'],
    ['raw', '{"port":80}'],
  ] as const)('are made once for each change, however often they are sent: %s', (representation, text) => {
    const prepared = new PreparedAnswers();
    const row = aRow(1);
    const first = prepared.config(row, representation);
    expect(String(first.body)).toBe(text);
    expect(prepared.config(row, representation)).toBe(first);
    const changed = prepared.config(aRow(2), representation);
    expect(changed.etag).not.toBe(first.etag);
    expect(changed.body).not.toBe(first.body);
  });

  it('hold all configs of a project, made once for each revision of it', () => {
    const prepared = new PreparedAnswers();
    const rows = jest.fn(() => [aRow(1)]);
    const [revision, next] = [{}, {}];
    expect(prepared.preparedProject(revision)).toBeUndefined();
    const first = prepared.project(revision, '"1"', { index: 1 }, rows);
    expect(prepared.project(revision, '"1"', { index: 1 }, rows)).toBe(first);
    expect(prepared.preparedProject(revision)).toBe(first);
    expect(rows).toHaveBeenCalledTimes(1);
    expect(prepared.project(next, '"2"', { index: 2 }, rows)).not.toBe(first);
  });

  it('are one body up to 8 MiB of contents, whatever stands around these', () => {
    const prepared = new PreparedAnswers();
    const projectOf = (length: number) =>
      prepared.project({}, '"1"', { index: 1 }, () => [{ ...aRow(1), content: '1'.repeat(length) }]);
    expect(projectOf(8 * 1024 ** 2)).toHaveProperty('body');
    expect(projectOf(8 * 1024 ** 2 + 1)).not.toHaveProperty('body');
  });

  it('copy the configs of a large project once for each revision too', () => {
    const prepared = new PreparedAnswers();
    const large = { ...aRow(1), content: JSON.stringify('x'.repeat(9 * 1024 ** 2)) };
    const rows = jest.fn(() => [large]);
    const revision = {};
    const first = prepared.project(revision, '"1"', { index: 1 }, rows);
    expect(prepared.project(revision, '"1"', { index: 1 }, rows)).toBe(first);
    expect(rows).toHaveBeenCalledTimes(1);
  });

  it('of large projects stay within the limit of the cache, by the bytes that are kept of each', () => {
    const prepared = new PreparedAnswers();
    // 27 MiB as UTF-8, so only two of them fit into 64 MiB.
    const rows = [{ ...aRow(1), content: JSON.stringify('字'.repeat(9 * 1024 ** 2)) }];
    const revisions = [{}, {}, {}];
    const answerOf = (revision: object) => prepared.project(revision, '"1"', { index: 1 }, () => rows) as LargeAnswer;
    const answers = revisions.map((revision) => {
      const answer = answerOf(revision);
      expect([...answer.text()]).toHaveLength(1);
      return answer;
    });
    // The newest first: what has left the cache is made again, and takes the place of another.
    expect(answerOf(revisions[2]!)).toBe(answers[2]);
    expect(answerOf(revisions[1]!)).toBe(answers[1]);
    expect(answerOf(revisions[0]!)).not.toBe(answers[0]);
  });
});

import type { ConfigEntity } from '../configs/config.entity';
import type { LargeAnswer } from './large-answer';
import { PreparedAnswers } from './prepared-answers';

const aRow = (version: number) => ({ key: 'app', version, content: '{"port":80}', modIndex: version }) as ConfigEntity;

describe('ResponseCache', () => {
  it.each([
    ['plain', '{"key":"app","version":1,"content":{"port":80}}'],
    ['raw', '{"port":80}'],
  ] as const)('builds the %s response once per version of a config', (representation, text) => {
    const prepared = new PreparedAnswers();
    const row = aRow(1);
    const first = prepared.config(row, representation);
    expect(String(first.body)).toBe(text);
    expect(prepared.config(row, representation)).toBe(first);
    const changed = prepared.config(aRow(2), representation);
    expect(changed.etag).not.toBe(first.etag);
    expect(changed.body).not.toBe(first.body);
  });

  it("builds a project's response once per revision", () => {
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

  it('uses a single buffer for up to 8 MiB of content, not counting the envelope', () => {
    const prepared = new PreparedAnswers();
    const projectOf = (length: number) =>
      prepared.project({}, '"1"', { index: 1 }, () => [{ ...aRow(1), content: '1'.repeat(length) }]);
    expect(projectOf(8 * 1024 ** 2)).toHaveProperty('body');
    expect(projectOf(8 * 1024 ** 2 + 1)).not.toHaveProperty('body');
  });

  it('lists the configs of a large project only once per revision', () => {
    const prepared = new PreparedAnswers();
    const large = { ...aRow(1), content: JSON.stringify('x'.repeat(9 * 1024 ** 2)) };
    const rows = jest.fn(() => [large]);
    const revision = {};
    const first = prepared.project(revision, '"1"', { index: 1 }, rows);
    expect(prepared.project(revision, '"1"', { index: 1 }, rows)).toBe(first);
    expect(rows).toHaveBeenCalledTimes(1);
  });

  it('counts the cached bytes of large responses against the cache limit', () => {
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
    // Check the newest first, because rebuilding an evicted response evicts another one.
    expect(answerOf(revisions[2]!)).toBe(answers[2]);
    expect(answerOf(revisions[1]!)).toBe(answers[1]);
    expect(answerOf(revisions[0]!)).not.toBe(answers[0]);
  });
});

import { Rejected } from '../problems/rejected';
import { withEtagInRejection } from './etag-in-rejection';
import { checkIfMatch, checkPrecondition, ifMatchOf, preconditionOf } from './precondition';

const row = { version: 3, modIndex: 42 };
const etag = '"42"';

/** Returns the outcome of changing a resource whose ETag is "42". */
function outcomeOf(ifMatch: string | null, ifNoneMatch: string | null = null): string {
  try {
    checkIfMatch(row, ifMatchOf({ ifMatch, ifNoneMatch }, etag));
    checkPrecondition(row, preconditionOf(3, { ifMatch, ifNoneMatch }, etag));
    return 'passes';
  } catch (error) {
    if (!(error instanceof Rejected)) throw error;
    return error.detail.errors?.[0]?.header ?? error.code;
  }
}

describe('If-Match (RFC 9110, section 13.1.1)', () => {
  it.each([
    null,
    '*',
    ' * ',
    '"42"',
    '"41", "42"',
    '"42","43"',
    '"41"\t,\t"42"',
    ', "41", , "42",',
    '"a,b", "42"',
    'W/"41", "42"',
    '"42-gzip"',
    '"42-br"',
    '"42.editor"',
    '"42.17-deflate"',
    '"of-another-server", "42"',
  ])('%j matches', (header) => expect(outcomeOf(header)).toBe('passes'));

  it.each(['"41"', '"41", "43"', 'W/"42"', 'W/"41", W/"42"', '"042"', '"42-raw"', '"4", "2"', '"a,42"', '""', '"é"'])(
    '%j does not match',
    (header) => expect(outcomeOf(header)).toBe('version-conflict'),
  );

  it.each(['', ',', '42', '"42', '"4"2"', '"41" "42"', '"42", *', '*, "42"', 'w/"42"', 'W/ "42"', '"4 2"', '"42";'])(
    '%j is malformed',
    (header) => expect(outcomeOf(header)).toBe('If-Match'),
  );

  it('serializes a single ETag as a number, as older releases did', () => {
    const sent = ['"42"', '"42", "42"', '"x"'].map((ifMatch) => ifMatchOf({ ifMatch, ifNoneMatch: null }, etag));
    expect(sent).toEqual([42, 42, -1]);
  });

  it('is parsed in linear time', () => {
    expect(outcomeOf(`${'"1",'.repeat(4000)}x`)).toBe('If-Match');
    expect(outcomeOf(`"1"${' ,'.repeat(8000)}x`)).toBe('If-Match');
    expect(outcomeOf(`"1"${' '.repeat(8000)}x`)).toBe('If-Match');
  });
});

describe('If-None-Match on a write (RFC 9110, section 13.1.2)', () => {
  it.each([null, '"41"', 'W/"41", "43"', '"42.editor"', '"420"', 'nonsense', ''])('%j allows the write', (header) =>
    expect(outcomeOf(null, header)).toBe('passes'),
  );

  it.each(['*', ' * ', '"42"', 'W/"42"', '"41", "42-gzip"'])(
    '%j rejects the write, regardless of If-Match',
    (header) => {
      expect([null, '"42"', '*'].map((ifMatch) => outcomeOf(ifMatch, header))).toEqual(
        Array(3).fill('version-conflict'),
      );
    },
  );

  it('returns 412 rather than 409 when expectedVersion is also wrong', () => {
    const precondition = preconditionOf(2, { ifMatch: null, ifNoneMatch: '*' }, etag);
    expect(() => checkPrecondition(row, precondition)).toThrow(
      expect.objectContaining({ detail: expect.objectContaining({ failedPrecondition: 'if-match' }) }),
    );
  });
});

describe('the detail of a failed precondition', () => {
  const staleDetail = 'The ETag in If-Match is not the current one.';
  const detailOf = async (ifMatch: string, currentVersion?: number): Promise<Rejected['detail']> => {
    const failure = {
      detail: staleDetail,
      failedPrecondition: 'if-match' as const,
      ...(currentVersion && { currentVersion }),
    };
    const write = Promise.reject(new Rejected('version-conflict', failure));
    const result = withEtagInRejection({ ifMatch, ifNoneMatch: null }, () => etag, write);
    return result.catch(({ detail }: Rejected) => detail);
  };

  it.each(['W/"42"', 'W/"42-gzip"', '"41", W/"42"'])(
    'explains that %s is a weak ETag and suggests a fix',
    async (header) => {
      const configDetail = await detailOf(header, 3);
      expect(configDetail).toMatchObject({ etag, detail: expect.stringMatching(/weak \(W\/\).*expectedVersion/) });
      const projectDetail = await detailOf(header);
      expect(projectDetail).toMatchObject({ etag, detail: expect.stringMatching(/weak \(W\/\).*without W\//) });
      expect(projectDetail.detail).not.toContain('expectedVersion');
    },
  );

  it.each(['"41"', 'W/"41"'])('reports %s as stale', async (header) => {
    expect(await detailOf(header, 3)).toMatchObject({ etag, detail: staleDetail });
  });
});

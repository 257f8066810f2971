import { ChangeRequestMachine } from '../../../../../test/support/changes/change-request-machine';
import { StrictValidationPipe } from '../../common/http/validation/strict-validation.pipe';
import { ConfigDeletionBody, ConfigDeletionQuery } from '../configs/config-deletion.dto';
import { intentOf, toChangesetFields, toCommandFields } from './change-intent';
import { optionsOf, optionsToHash } from './change-intent.rules';

const [protectedProject, openProject] = [{ projectId: 'p1' }, { projectId: 'p2' }];

const { state } = new ChangeRequestMachine({}).machine;

describe('the intent in a command', () => {
  it('adds no fields to a plain write', () => {
    const intent = intentOf({ note: '', confirm: false });
    expect(toCommandFields(state, intent, protectedProject)).toStrictEqual({});
    expect(toChangesetFields(state, intent, [protectedProject])).toStrictEqual({});
  });

  it('includes an emergency only if a project is protected', () => {
    const intent = { note: 'Why', emergency: 'Down' };
    expect(toCommandFields(state, intent, openProject)).toStrictEqual({ note: 'Why' });
    expect(toChangesetFields(state, intent, [openProject])).toStrictEqual({ note: 'Why' });
    expect(toChangesetFields(state, intent, [openProject, protectedProject])).toStrictEqual(intent);
    expect(JSON.stringify(toCommandFields(state, intent, protectedProject))).toMatch(
      /^{"note":"Why","emergency":{"id":"[\w-]{36}","reason":"Down"}}$/,
    );
  });

  it('includes a confirmation', () => {
    const fields = { confirm: true };
    expect(toCommandFields(state, { confirm: true }, openProject)).toStrictEqual(fields);
    expect(toChangesetFields(state, { confirm: true }, [openProject])).toStrictEqual(fields);
  });
});

describe('the intent in a request', () => {
  const pipe = new StrictValidationPipe();
  const parseBody = (body: object) =>
    pipe.transform(body, { type: 'body', metatype: ConfigDeletionBody }) as ConfigDeletionBody;
  const parseQuery = (query: object) =>
    pipe.transform(query, { type: 'query', metatype: ConfigDeletionQuery }) as ConfigDeletionQuery;

  it('takes each field from the body, and otherwise from the query', () => {
    const query = parseQuery({ note: 'Query', emergency: 'Down', confirm: 'true' });
    expect(intentOf(parseBody({ note: 'Body' }), query)).toEqual({ note: 'Body', emergency: 'Down', confirm: true });
    expect(intentOf(parseBody({ confirm: false }), query)).toMatchObject({ note: 'Query', confirm: false });
  });

  it.each([{ confirm: 'yes' }, { emergency: ' ' }, { note: 'x'.repeat(501) }])('rejects invalid field %#', (fields) => {
    expect(() => parseBody(fields)).toThrow(expect.objectContaining({ code: 'validation-failed' }));
    expect(() => parseQuery(fields)).toThrow(expect.objectContaining({ code: 'validation-failed' }));
  });
});

describe('the options of a change request', () => {
  it('add nothing to the hash or the row unless they are set', () => {
    const unset = { reverts: null, publishOnApproval: false, confirm: null, stages: null, checks: null, ignore: null };
    expect([optionsOf(unset), optionsToHash(unset)]).toStrictEqual([{}, '']);
  });

  it('each change the hash', () => {
    const stages = '[]';
    const options = [
      {},
      { reverts: 7 },
      { publishOnApproval: true },
      { confirm: true },
      { stages },
      { stages, checks: '[]' },
      { stages, ignore: '["reads"]' },
    ];
    expect(new Set(options.map(optionsToHash)).size).toBe(options.length);
  });
});

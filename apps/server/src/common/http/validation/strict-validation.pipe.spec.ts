import 'reflect-metadata';
import { ArrayMaxSize, ArrayNotEmpty, IsArray } from 'class-validator';
import { UpdateSchemaDto } from '../../../content/configs/schema-changes/schema-changes.dto';
import { CreateConfigDto, FindConfigsQuery } from '../../../content/configs/configs.dto';
import { DiffQuery, RollbackDto } from '../../../content/configs/history/config-revisions.dto';
import { CreateProjectDto, UpdateProjectDto } from '../../../access/projects/projects.dto';
import { GrantRoleDto } from '../../../access/roles/roles.dto';
import { CreateSchemaDto } from '../../../content/schemas/schemas.dto';
import { CreateUserDto, UpdateUserDto } from '../../../access/users/users.dto';
import { describeErrors, Rejected } from '../../problems/rejected';
import { PageQuery } from '../pagination/page';
import { StrictValidationPipe } from './strict-validation.pipe';

const pipe = new StrictValidationPipe();
type Dto = new () => object;

function problemOf(type: 'body' | 'query', metatype: Dto, value: unknown) {
  try {
    pipe.transform(value, { type, metatype });
    return undefined;
  } catch (error) {
    if (!(error instanceof Rejected)) throw error;
    const { errors, detail = describeErrors(errors) } = error.detail;
    return { detail, errors };
  }
}
const summarize = ({ pointer, parameter, keyword }: { pointer?: string; parameter?: string; keyword?: string }) =>
  `${pointer ?? parameter} ${keyword}`;

const user = { email: 'ada@example.com', password: 'correct horse' };

class ListDto {
  @IsArray()
  @ArrayNotEmpty()
  @ArrayMaxSize(2)
  readonly names!: readonly string[];
}

describe('a value of the wrong type', () => {
  it.each<[Dto, object, string]>([
    [CreateProjectDto, { name: 7 }, '/name isString'],
    [CreateProjectDto, { name: null }, '/name isString'],
    [CreateProjectDto, { name: 'x', description: [] }, '/description isString'],
    [CreateUserDto, { ...user, email: 7 }, '/email isString'],
    [CreateUserDto, { ...user, password: 12345678 }, '/password isString'],
    [CreateUserDto, { ...user, name: {} }, '/name isString'],
    [CreateUserDto, { ...user, isAdmin: 'yes' }, '/isAdmin isBoolean'],
    [UpdateSchemaDto, { name: true, content: 1 }, '/name isString'],
    [UpdateSchemaDto, { content: 1, expectedVersion: '1' }, '/expectedVersion isInt'],
    [RollbackDto, { targetVersion: '1' }, '/targetVersion isInt'],
    [GrantRoleDto, { role: 7 }, '/role isIn'],
    [ListDto, { names: 'shop' }, '/names isArray'],
  ])('is reported as a type error: %p %j', (dto, body, expected) => {
    expect(problemOf('body', dto, body)?.errors?.map(summarize)).toEqual([expected]);
  });

  it('is distinguished from a missing value and from an out-of-range one', () => {
    expect(problemOf('body', CreateProjectDto, {})?.errors?.map(summarize)).toEqual(['/name required']);
    expect(problemOf('body', CreateSchemaDto, { name: 'x' })?.errors?.map(summarize)).toEqual(['/content required']);
    expect(problemOf('query', DiffQuery, { from: '1' })?.errors?.map(summarize)).toEqual(['to required']);
    expect(problemOf('query', PageQuery, { limit: 'x' })?.errors?.map(summarize)).toEqual(['limit isInt']);
    expect(problemOf('query', PageQuery, { limit: '0' })?.errors?.map(summarize)).toEqual(['limit min']);
    expect(problemOf('body', RollbackDto, { targetVersion: 0 })?.errors?.map(summarize)).toEqual([
      '/targetVersion min',
    ]);
    expect(problemOf('body', CreateProjectDto, { name: 'x'.repeat(201) })?.errors?.map(summarize)).toEqual([
      '/name maxLength',
    ]);
  });
});

describe('the problem detail', () => {
  it('names the first invalid field', () => {
    expect(problemOf('body', CreateProjectDto, { nmae: 'x', name: 'x' })?.detail).toBe('/nmae: is not recognized');
    expect(problemOf('query', PageQuery, { limit: '0' })?.detail).toBe('limit: must be an integer from 1 to 200');
  });

  it.each([[[]], [null], ['x'], [undefined]])('says that the body %j must be an object', (body) => {
    const problem = problemOf('body', CreateProjectDto, body);
    expect(problem?.detail).toBe('The body must be a JSON object.');
    expect(problem?.errors).toMatchObject([{ pointer: '' }]);
  });

  it('names a header', () => {
    expect(describeErrors([{ header: 'If-Match', message: 'must be an ETag' }])).toBe('If-Match: must be an ETag');
  });
});

describe('the error message for a field', () => {
  it.each([
    [CreateUserDto, { email: 5, password: 7, name: 8 }, ['email', 'password', 'name']],
    [CreateUserDto, { email: null, password: [] }, ['email', 'password']],
    [CreateProjectDto, { name: 5 }, ['name']],
    [CreateProjectDto, { name: null }, ['name']],
    [CreateSchemaDto, { name: {}, content: 1 }, ['name']],
  ] as const)('names the expected type: %p %j', (dto, body, invalidFields) => {
    const errors = invalidFields.map((name) => ({
      pointer: `/${name}`,
      keyword: 'isString',
      message: 'must be a string',
    }));
    expect(problemOf('body', dto, body)?.errors).toEqual(errors);
  });

  it('says that the field must not be empty', () => {
    expect(problemOf('query', FindConfigsQuery, { q: '' })?.detail).toBe('q: must not be empty');
    const config = { key: 'k', schemaId: '', content: 1 };
    expect(problemOf('body', CreateConfigDto, config)?.detail).toBe('/schemaId: must not be empty');
  });

  it('says that a missing field is required', () => {
    const errors = ['email', 'password'].map((name) => ({
      pointer: `/${name}`,
      keyword: 'required',
      message: 'is required',
    }));
    expect(problemOf('body', CreateUserDto, {})?.errors).toEqual(errors);
  });
});

describe('a name', () => {
  const dtosWithName: readonly [Dto, object][] = [
    [CreateProjectDto, {}],
    [UpdateProjectDto, {}],
    [CreateUserDto, user],
    [UpdateUserDto, {}],
    [CreateSchemaDto, { content: {} }],
    [UpdateSchemaDto, { content: {} }],
  ];

  it.each(['', '   ', '\t\n', '\u00a0\u3000', '\u200b', ' \u200d\ufeff '])('is rejected if blank: %j', (name) => {
    for (const [dto, body] of dtosWithName) {
      expect(problemOf('body', dto, { ...body, name })?.errors).toMatchObject([
        { pointer: '/name', keyword: 'matches', message: 'must not be blank' },
      ]);
    }
  });

  it.each(['x', ' x ', '名', '👩‍🚀', '-'])('is accepted if it has a visible character: %j', (name) => {
    for (const [dto, body] of dtosWithName) expect(problemOf('body', dto, { ...body, name })).toBeUndefined();
  });

  it('may be null or omitted for a user', () => {
    for (const dto of [CreateUserDto, UpdateUserDto]) {
      expect(problemOf('body', dto, { ...user, name: null })).toBeUndefined();
      expect(problemOf('body', dto, user)).toBeUndefined();
    }
  });
});

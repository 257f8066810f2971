/** @jest-environment ./apps/console/test/browser.cjs */
import { fireEvent, screen } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import { PutSecret } from './put-secret';
import { suggestSecretName } from './secret-name-input';

describe('PutSecret', () => {
  afterEach(() => jest.restoreAllMocks());

  const getPutBodies = () =>
    jest
      .mocked(fetch)
      .mock.calls.flatMap(([, init]) => (init?.method === 'PUT' ? JSON.parse(init.body as string) : []));

  it('takes a name and a value, and submits on Enter without adding a line break', async () => {
    mockApi({ 'PUT /v1/projects/shop/secrets/db': { projectId: 'shop', name: 'db', version: 1, usedBy: [] } });
    const onClose = jest.fn();
    const { user } = renderPage(<PutSecret projectId="shop" onClose={onClose} />);
    await user.type(screen.getByLabelText('Name'), 'd b');
    await screen.findAllByText('Use only letters, digits, dots, dashes and underscores');
    await user.clear(screen.getByLabelText('Name'));
    await user.type(screen.getByLabelText('Name'), 'db');
    await user.type(screen.getByLabelText('Value'), 's3cret{Enter}');
    expect(getPutBodies()).toEqual([{ value: 's3cret', expectedVersion: 0 }]);
    expect(onClose).toHaveBeenCalled();
  });

  it('says that a secret already exists', async () => {
    mockApi({ 'PUT /v1/projects/shop/secrets/db': problem(409, 'version-conflict') });
    const { user } = renderPage(<PutSecret projectId="shop" name="db" onClose={jest.fn()} />);
    await user.type(screen.getByLabelText('Value'), 'x{Enter}');
    await screen.findByText(/^The secret db already exists/);
  });

  it('keeps the lines of a certificate, but strips the trailing newline of a single line', () => {
    renderPage(<PutSecret projectId="shop" name="db" onClose={jest.fn()} />);
    const field = screen.getByLabelText<HTMLTextAreaElement>('Value');
    for (const [pasted, expected] of [
      ['word\n', 'word'],
      ['\ufeffword', 'word'],
      ['BEGIN\nabc\n', 'BEGIN\nabc\n'],
    ] as const) {
      fireEvent.change(field, { target: { value: pasted } });
      expect(field.value).toBe(expected);
    }
  });

  it('warns about a trailing space, and keeps it', async () => {
    const { user } = renderPage(<PutSecret projectId="shop" name="db" onClose={jest.fn()} />);
    const field = screen.getByLabelText<HTMLTextAreaElement>('Value');
    await user.type(field, 'two ');
    expect([field.value, screen.getByRole('status').textContent]).toEqual([
      'two ',
      expect.stringContaining('The value ends with a space'),
    ]);
    await user.type(field, 'words');
    expect(screen.getByRole('status').textContent).toBe('');
  });
});

it('suggests an unused name based on the path', () => {
  expect(suggestSecretName(['db', 'password'], [])).toBe('db-password');
  expect(suggestSecretName(['servers', 0, 'api key'], ['servers-api-key'])).toBe('servers-api-key-2');
  expect(suggestSecretName([], [])).toBe('secret');
});

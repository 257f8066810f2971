import { holdsPlainData } from '@config-guardian/values';
/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../../test/render-page';
import type { Secret } from '../../secret-inputs/secrets';
import { Subject, useSubject } from '../../../api/subject';
import { EditedDocument } from '../../document/edited-document';
import { JsonText } from '../../../json/json-text';
import type { JsonNode } from '../../../json/json-tree';
import { PlainDataContext } from '../../../ui/plain-data-context';
import { type ProjectSecrets, SecretsContext } from '../../secret-inputs/secrets-context';
import { ChangeList } from '../../../ui/change-list';
import { ConfigForm } from '../config-form';
import type { ErrorsByPointer } from '../form-context';

const schema = {
  type: 'object',
  properties: {
    user: { type: 'string' },
    password: { $ref: '#/$defs/password' },
    token: { type: 'string', writeOnly: true, title: 'Token' },
  },
  $defs: { password: { type: 'string', format: 'password' } },
};

const secretNamed = (name: string): Secret => ({
  projectId: 'shop',
  name,
  version: 1,
  usedBy: [],
  namedBy: [],
  modIndex: 1,
  createdAt: '2026-01-01T00:00:00Z',
  createdBy: null,
  createdByName: null,
  updatedAt: '2026-01-01T00:00:00Z',
  updatedBy: null,
  updatedByName: null,
});
const defaultSecrets: ProjectSecrets = {
  projectId: 'shop',
  secrets: [secretNamed('db'), secretNamed('mail')],
  resolvesReferences: true,
};

const open = (text: string, projectSecrets: ProjectSecrets | undefined = defaultSecrets, isPlainData = false) => {
  const document = new EditedDocument(text);
  const errors = new Subject<ErrorsByPointer>(new Map());
  const Form = () => (
    <ConfigForm
      document={document}
      root={useSubject(document.view).parsed.root as JsonNode}
      schema={{ root: schema, referencedSchemas: [] }}
      errors={errors}
      isReadOnly={false}
    />
  );
  const page = (
    <SecretsContext value={projectSecrets}>
      <PlainDataContext value={isPlainData}>
        <Form />
      </PlainDataContext>
    </SecretsContext>
  );
  return { ...renderPage(page), document };
};

describe('secret references in a form', () => {
  afterEach(() => jest.restoreAllMocks());

  it("shows the secret's name, and can switch to another secret or back to plain text", async () => {
    const { user, document } = open('{"password": {"$secret": "db"}}');
    const choice = screen.getByRole<HTMLSelectElement>('combobox', { name: 'password' });
    expect(choice.selectedOptions[0]?.text).toBe('secret db');
    await user.selectOptions(choice, 'secret mail');
    expect(JSON.parse(document.text)).toEqual({ password: { $secret: 'mail' } });
    await user.selectOptions(screen.getByRole('combobox', { name: 'password' }), '');
    expect(JSON.parse(document.text)).toEqual({ password: '' });
    await user.type(screen.getByRole('textbox', { name: 'password' }), 'open');
    expect(JSON.parse(document.text)).toEqual({ password: 'open' });
  });

  it('warns about a missing secret, and treats the reference as ordinary content in a project without secrets', () => {
    open('{"password": {"$secret": "none"}}');
    expect(screen.getByRole('alert').textContent).toContain('This secret does not exist');
    screen.getByRole('button', { name: 'Create secret: none' });
    open('{"user": {"$secret": "plain"}}', { ...defaultSecrets, resolvesReferences: false });
    expect(screen.queryByRole('combobox', { name: 'user' })).toBeNull();
  });

  it('moves a string to a secret and leaves a reference that cannot be undone', async () => {
    mockApi({ 'PUT /v1/projects/shop/secrets/password': secretNamed('password') });
    const { user, document } = open('{"user": "shop", "password": "hunter2"}');
    // The warning appears only on fields that the schema marks as sensitive.
    expect(screen.getAllByText('Anyone who can view this config can read this value.')).toHaveLength(1);
    await user.click(screen.getByRole('button', { name: 'Move to secret: password' }));
    expect((await screen.findByLabelText<HTMLInputElement>('Name')).value).toBe('password');
    await user.click(screen.getByRole('button', { name: 'Move to secret' }));
    await screen.findByRole('combobox', { name: 'password' });
    document.undo();
    expect(JSON.parse(document.text)).toEqual({ user: 'shop', password: { $secret: 'password' } });
    const sent = jest.mocked(fetch).mock.calls.flatMap(([, init]) => (init?.method === 'PUT' ? init.body : []));
    expect(sent.map((body) => JSON.parse(body as string))).toEqual([{ value: 'hunter2', expectedVersion: 0 }]);
  });

  it('references an existing secret without changing it', async () => {
    mockApi({});
    const { user, document } = open('{"token": "typed"}');
    await user.click(screen.getByRole('button', { name: 'Move to secret: Token' }));
    await user.clear(await screen.findByLabelText('Name'));
    await user.type(screen.getByLabelText('Name'), 'mail');
    await user.click(screen.getByRole('button', { name: 'Use this secret' }));
    expect(JSON.parse(document.text)).toEqual({ token: { $secret: 'mail' } });
    expect(jest.mocked(fetch).mock.calls.filter(([, init]) => init?.method === 'PUT')).toEqual([]);
  });
});

describe('templates in a form', () => {
  it('makes a string a template only on request, and a string again', async () => {
    const { user, document } = open('{"user": "a{{secret db}}"}');
    screen.getByText(/This is plain text/);
    await user.click(screen.getByRole('switch', { name: 'Template: user' }));
    expect(JSON.parse(document.text)).toEqual({ user: { $template: 'a{{secret db}}' } });
    await user.selectOptions(screen.getByLabelText('Secret to insert'), 'mail');
    await user.selectOptions(screen.getByLabelText('Filter'), 'url');
    await user.click(screen.getByRole('button', { name: 'Insert secret' }));
    await user.click(screen.getByRole('switch', { name: 'Template: user' }));
    expect(JSON.parse(document.text)).toEqual({ user: 'a{{secret db}}{{secret mail | url}}' });
  });

  it('keeps a string until it has a placeholder', async () => {
    const { user, document } = open('{"user": "app"}');
    await user.click(screen.getByRole('button', { name: 'Template: user' }));
    screen.getByRole('switch', { name: 'Template: user', checked: true });
    expect(JSON.parse(document.text)).toEqual({ user: 'app' });
    await user.click(screen.getByRole('button', { name: 'Insert secret' }));
    expect(JSON.parse(document.text)).toEqual({ user: { $template: 'app{{secret db}}' } });
  });

  it('shows a $template as an ordinary field if its version has no templates', () => {
    const content = new JsonText('{"user": "app", "mail": {"$template": "{{secret none}}"}}');
    expect(holdsPlainData({ content, hasTemplates: true })).toBe(false);
    expect(holdsPlainData({ content: new JsonText('{"a": {"$secret": "db"}}') })).toBe(false);
    open(content.text, defaultSecrets, holdsPlainData({ content }));
    expect(screen.getByRole<HTMLInputElement>('textbox', { name: '$template' }).value).toBe('{{secret none}}');
    expect(screen.queryAllByLabelText(/^Template: /)).toEqual([]);
  });

  it('does not announce a template in a change of such plain data', () => {
    const changes = [{ pointer: '/mail', before: undefined, after: '{"$template":"a\\nb"}' }];
    renderPage(
      <PlainDataContext value>
        <ChangeList configKey="app" changes={changes} />
      </PlainDataContext>,
    );
    expect(document.body.textContent).toContain('{"$template":');
  });

  it('names the lines of malformed placeholders and missing secrets', () => {
    open(JSON.stringify({ $template: '{{secret db}} {{ .Go }}\r\n{{secret db | hex}}\r\n{{secret none}}' }));
    expect([...document.querySelectorAll('p.error')].map(({ textContent }) => textContent)).toEqual([
      expect.stringMatching(/^Line 2: Malformed placeholder/),
      expect.stringMatching(/^Line 3: The secret none does not exist/),
    ]);
  });
});

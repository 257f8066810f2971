/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { renderPage } from '../../../test/render-page';
import { login } from '../../api/login';
import { SsoError } from './sso-error';
import { SignInOptions } from './sign-in-options';

const ssoLink = () => screen.queryByRole('link', { name: 'Sign in with Example' });
const password = () => screen.queryByLabelText('Password');

describe('SignInOptions', () => {
  it('offers only a password without an identity provider', () => {
    login.provider.set(undefined);
    renderPage(<SignInOptions />);
    expect([ssoLink(), password()]).toEqual([null, expect.anything()]);
  });

  it('offers SSO first, then a password', () => {
    login.provider.set({ name: 'Example', passwords: 'everybody' });
    renderPage(<SignInOptions />);
    const [link, field] = [ssoLink() as HTMLElement, password() as HTMLElement];
    expect(link.compareDocumentPosition(field)).toBe(Node.DOCUMENT_POSITION_FOLLOWING);
    expect(link.getAttribute('target')).toBeNull();
  });

  it('hides the password form if only administrators have passwords, and opens SSO in a new tab from a dialog', async () => {
    login.provider.set({ name: 'Example', passwords: 'administrators' });
    const { user } = renderPage(<SignInOptions isInDialog />);
    expect(ssoLink()?.getAttribute('target')).toBe('_blank');
    expect(password()).toBeNull();
    await user.click(screen.getByRole('button', { name: 'Use a password' }));
    expect(password()).not.toBeNull();
  });
});

describe('SsoError', () => {
  it.each([
    ['provider-away', 'Example is not responding'],
    ['sign-in-refused', 'Sign-in failed'],
    ['constructor', 'Sign-in failed'],
  ])('shows %s as "%s", and quotes the reason as plain text', (code, title) => {
    const why = 'Go to <a href="https://elsewhere.example">https://elsewhere.example</a>';
    const { container } = renderPage(
      <SsoError failure={{ status: 'refused', code, reason: why }} provider="Example" />,
    );
    screen.getByText(title);
    expect(container.querySelector('q')?.textContent).toBe(why);
    expect(screen.queryByRole('link')).toBeNull();
  });
});

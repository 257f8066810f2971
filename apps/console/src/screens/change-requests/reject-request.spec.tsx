/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { renderPage } from '../../../test/render-page';
import { RejectRequest } from './reject-request';

it('requires a reason to reject a change request', async () => {
  const rejected = jest.fn();
  const { user } = renderPage(<RejectRequest title="cart: port" onReject={rejected} onClose={() => undefined} />);
  const button = screen.getByRole('button', { name: 'Reject' });
  expect(button).toHaveProperty('disabled', true);
  await user.type(screen.getByLabelText('Reason'), ' Too much. ');
  await user.click(button);
  expect(rejected).toHaveBeenCalledWith('Too much.');
});

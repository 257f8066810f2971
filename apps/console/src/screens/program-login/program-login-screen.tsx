import { useSearch } from '@tanstack/react-router';
import { Screen } from '../../ui/screen';
import { ProgramLogin } from './program-login';
import { waitingIn } from './program-login-search';

/** `cg login` opens this page, or prints its URL. */
export function ProgramLoginScreen() {
  const search = useSearch({ from: '/cg' });
  return (
    <Screen title={waitingIn(search) ? 'Authorize cg on this machine?' : 'Authorize cg with a code'}>
      <ProgramLogin search={search} goTo={(url) => location.assign(url)} />
    </Screen>
  );
}

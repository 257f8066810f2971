import { useSearch } from '@tanstack/react-router';
import { Screen } from '../../ui/screen';
import { CliLogin } from './cli-login';
import { localCallbackOf } from './cli-login-search';

/** `cg login` opens this page, or prints its URL. */
export function CliLoginScreen() {
  const search = useSearch({ from: '/cg' });
  return (
    <Screen title={localCallbackOf(search) ? 'Authorize cg on this machine?' : 'Authorize cg with a code'}>
      <CliLogin search={search} goTo={(url) => location.assign(url)} />
    </Screen>
  );
}

import { Screen } from '../../ui/screen';

/** Shown in a tab that was opened only for signing in. */
export const SignedInScreen = () => (
  <Screen title="You are signed in">
    <p>You can close this tab and return to the previous one.</p>
  </Screen>
);

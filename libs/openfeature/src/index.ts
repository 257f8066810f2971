/** A Config Guardian provider for the OpenFeature server SDK. */
export { ConfigGuardianProvider } from './config-guardian.provider';

import { Inject, Injectable } from '@nestjs/common';
import { createSecretKey, type KeyObject } from 'node:crypto';
import { RequestFingerprinter } from '../../common/http/request-fingerprint';
import { type JwtSecret, SETTINGS, type Settings } from '../../common/settings/settings';
import { sharedSecrets } from '../../common/settings/shared-secrets';

/**
 * The secrets for access tokens. The first one signs and all of them verify, so a secret can be rotated without logging
 * anyone out.
 */
@Injectable()
export class AccessTokenSecrets {
  readonly signing: JwtSecret;
  /** Fingerprints requests with keys derived from the same secrets, because every node has those secrets. */
  readonly fingerprinter: RequestFingerprinter;
  readonly #byKid: ReadonlyMap<string, KeyObject>;

  constructor(@Inject(SETTINGS) settings: Pick<Settings, 'jwtSecrets' | 'clusterSecrets' | 'dataDir'>) {
    const secrets = sharedSecrets(settings);
    const [signing] = secrets;
    if (!signing) throw new Error('no secret is configured for signing access tokens');
    this.signing = signing;
    this.fingerprinter = new RequestFingerprinter(secrets.map(({ secret }) => secret));
    // Use key objects: given a string, jsonwebtoken first tries to parse it as a public key, which dominates
    // verification time.
    this.#byKid = new Map(secrets.map(({ kid, secret }) => [kid, createSecretKey(Buffer.from(secret))]));
  }

  find(kid: string): KeyObject | undefined {
    return this.#byKid.get(kid);
  }
}

import { Inject, Injectable } from '@nestjs/common';
import { Resolver, lookup } from 'node:dns/promises';
import { isIPv6, type LookupFunction } from 'node:net';
import { findOutboundProxy } from '../common/http/outbound-proxy';
import { reject, Rejected } from '../common/problems/rejected';
import type { ProxySettings } from '../common/settings/proxy-settings';
import { SETTINGS, type Settings } from '../common/settings/settings';
import { ipLiteralOf, isPublicAddress, withoutBrackets } from './address.rules';

/**
 * Resolves host names. User-supplied names avoid `getaddrinfo`, because a slow DNS server could block its small shared
 * thread pool.
 */
@Injectable()
export class HostResolver {
  readonly #resolver = new Resolver({ timeout: 2_000, tries: 2 });

  /** Resolves a user-supplied name through DNS. */
  async resolve(name: string): Promise<readonly string[]> {
    const results = await Promise.allSettled([this.#resolver.resolve4(name), this.#resolver.resolve6(name)]);
    return results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  }

  /** Resolves a name allowed by the operator, which may be in the machine's hosts file. */
  async resolveAllowedHost(name: string): Promise<readonly string[]> {
    const entries = await lookup(name, { all: true }).catch(() => []);
    return entries.map(({ address }) => address);
  }
}

const allowedHostsSetting = "the server's WEBHOOK_ALLOWED_HOSTS setting";

/** Decides which URLs and addresses webhooks may target. */
@Injectable()
export class WebhookTargets {
  readonly #allowedHosts: ReadonlySet<string>;

  constructor(
    private readonly resolver: HostResolver,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'webhookAllowedHosts'> & ProxySettings,
  ) {
    this.#allowedHosts = new Set(settings.webhookAllowedHosts);
  }

  /** Returns the normalized URL. Rejects if it is invalid, or if its host currently resolves to a forbidden address. */
  async requireAllowedUrl(text: string): Promise<string> {
    const url = this.urlOf(text);
    if (!this.proxyFor(url)) await this.addressesOf(url.hostname);
    return url.href;
  }

  /** A proxy resolves names itself, so the node cannot check the addresses. Only allowed hosts therefore use it. */
  proxyFor(url: URL): URL | undefined {
    return this.#allowedHosts.has(withoutBrackets(url.hostname)) ? findOutboundProxy(url, this.settings) : undefined;
  }

  urlOf(text: string): URL {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    if (url && this.#isAllowedUrl(url)) return url;
    const message = 'must be an https URL without a username, password or fragment';
    const hint = url?.protocol === 'http:' ? `; to use http, add the host to ${allowedHostsSetting}` : '';
    return reject('validation-failed', { errors: [{ pointer: '/url', message: message + hint }] });
  }

  /**
   * Returns the addresses that a connection may use. Rejects with `webhook-address-refused` if there are none, or if
   * any is private and the operator has not allowed the host.
   */
  async addressesOf(hostname: string): Promise<readonly string[]> {
    const isAllowed = this.#allowedHosts.has(withoutBrackets(hostname));
    const literal = ipLiteralOf(hostname);
    const addresses =
      literal !== undefined
        ? [literal]
        : isAllowed
          ? await this.resolver.resolveAllowedHost(hostname)
          : await this.resolver.resolve(hostname);
    const hostKind = this.settings.outboundProxy ? 'a private host or one behind the proxy' : 'a private host';
    const hint = isAllowed ? '' : ` To use ${hostKind}, add it to ${allowedHostsSetting}.`;
    if (addresses.length === 0) reject('webhook-address-refused', `${hostname} could not be resolved.${hint}`);
    if (!isAllowed && !addresses.every(isPublicAddress))
      reject('webhook-address-refused', `${hostname} is or resolves to a non-public address.${hint}`);
    return addresses;
  }

  /**
   * A lookup function for `net.connect`, so that it connects only to checked addresses. It is not called for IP
   * literals.
   */
  readonly lookup: LookupFunction = (hostname, { all }, callback) => {
    this.addressesOf(hostname).then(
      (addresses) => {
        const entries = addresses.map((address) => ({ address, family: isIPv6(address) ? 6 : 4 }));
        const [first = { address: '', family: 4 }] = entries;
        if (all) callback(null, entries);
        else callback(null, first.address, first.family);
      },
      (error: unknown) => callback(toSystemError(error), []),
    );
  };

  #isAllowedUrl({ protocol, hostname, username, password, hash }: URL): boolean {
    const isSecure =
      protocol === 'https:' || (protocol === 'http:' && this.#allowedHosts.has(withoutBrackets(hostname)));
    return isSecure && username === '' && password === '' && hash === '';
  }
}

const toSystemError = (error: unknown): NodeJS.ErrnoException =>
  Object.assign(new Error('the address is not allowed'), {
    code: error instanceof Rejected ? error.code : 'ENOTFOUND',
  });

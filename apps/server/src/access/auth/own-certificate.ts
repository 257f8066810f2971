import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';

/** With ADMIN_TLS_CA, a client certificate that contains email addresses is valid only for those users. */
export function requireOwnCertificate({ certifiedEmails = [] }: RequestContext, email: string): void {
  if (certifiedEmails.length > 0 && !certifiedEmails.includes(email))
    reject('client-certificate-required', 'The client certificate was issued to a different user.');
}

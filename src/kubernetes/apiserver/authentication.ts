// Authenticates requests by client certificate (signed by the cluster CA), by bearer token, or as anonymous.

import { parseTime } from '#lib/json.ts';
import { isTrustedBy } from '#lib/pki/certificateVerification.ts';
import { allowsClientAuth, type Certificate, fingerprint, parseCertificate } from '#lib/pki/x509.ts';
import { unauthorized } from '../apimachinery/status.ts';
import type { ApiRequest, Credential } from '../client/index.ts';
import { authenticateBootstrapToken } from './bootstrapTokens.ts';
import type { ApiServerServices } from './context.ts';
import { authenticateToken } from './serviceAccountTokens.ts';
import { authenticateStaticToken } from './staticTokens.ts';
import { type AuthenticatedUser, anonymousUser, credentialIdKey } from './users.ts';

const certificateCache = new Map<string, Certificate>();

function certificateOf(pem: string): Certificate {
  return certificateCache.getOrInsertComputed(pem, () => parseCertificate(pem));
}

/** Whether a CA in --client-ca-file signed the certificate. Throws if the certificate is malformed. */
export function isSignedByClientCa(certificate: Certificate | string, server: ApiServerServices): boolean {
  return isTrustedBy(certificate, server.options.pki().ca);
}

function authenticateByCertificate(pem: string, server: ApiServerServices, now: number): AuthenticatedUser {
  let certificate: Certificate;
  try {
    certificate = certificateOf(pem);
  } catch {
    throw unauthorized();
  }
  const inTime = parseTime(certificate.notBefore) <= now && now <= parseTime(certificate.notAfter);
  if (!inTime || !isSignedByClientCa(certificate, server) || !allowsClientAuth(certificate)) throw unauthorized();
  return {
    name: certificate.subject.CN,
    groups: [...certificate.subject.O, 'system:authenticated'],
    // A lazy getter: it is rarely read, and the hashing module is slow to load.
    get extra() {
      return { [credentialIdKey]: [`X509SHA256=${fingerprint(certificate)}`] };
    },
  };
}

function authenticateByToken(token: string, server: ApiServerServices, now: number): AuthenticatedUser {
  const { bootstrapTokens, tokens } = server.options.flags();
  const known =
    authenticateStaticToken(token, tokens) ??
    (bootstrapTokens ? authenticateBootstrapToken(server, token, now) : undefined);
  if (known) return known;
  try {
    return authenticateToken(server, token, now).user;
  } catch {
    throw unauthorized();
  }
}

export const authenticateComponent = ({
  user,
  groups,
}: Extract<Credential, { kind: 'component' }>): AuthenticatedUser => ({
  name: user,
  groups: groups.includes('system:authenticated') ? groups : [...groups, 'system:authenticated'],
});

function authenticateCredential(credential: Credential, server: ApiServerServices, now: number): AuthenticatedUser {
  switch (credential.kind) {
    case 'component':
      return authenticateComponent(credential);
    case 'certificate':
      return authenticateByCertificate(credential.certificate, server, now);
    case 'token':
      return authenticateByToken(credential.token, server, now);
    case 'none':
      if (!server.options.flags().anonymousAuth) throw unauthorized();
      return anonymousUser;
  }
}

/** Returns the user that made the request. Throws Unauthorized. */
export const authenticate = (request: ApiRequest, server: ApiServerServices, now: number): AuthenticatedUser =>
  authenticateCredential(request.credential, server, now);

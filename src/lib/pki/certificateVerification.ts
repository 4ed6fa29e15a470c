// Verifies a server's certificate as a TLS client does, with the check order and error messages of Go's crypto/x509.
import { tryOr } from '../errors.ts';
import { parseIpAddress } from '../formats/ip.ts';
import { goQuote } from '../go/goFormat.ts';
import { formatRfc3339InZone, type TimeZone } from '../go/timeZone.ts';
import { parseTime } from '../json.ts';
import { type Certificate, hasIssuerName, isSignedByCa, parseCertificate } from './x509.ts';

/** The CAs that a client trusts, and the host name or IP address that it connects to. */
export interface TlsVerifyOptions {
  /** A PEM bundle of any number of CA certificates. */
  authorities: string;
  name: string;
}

/** Splits a PEM bundle into its certificates. */
export const splitPemCertificates = (text: string): string[] =>
  text.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? [];

function findValidityError({ notBefore, notAfter }: Certificate, now: number, zone?: TimeZone): string | undefined {
  const side =
    now < parseTime(notBefore) ? `before ${notBefore}` : now > parseTime(notAfter) ? `after ${notAfter}` : undefined;
  return (
    side &&
    `x509: certificate has expired or is not yet valid: current time ${formatRfc3339InZone(now, zone)} is ${side}`
  );
}

/** Go's error if a PEM certificate had expired at a time. One that cannot be parsed fails the signature check instead. */
export function findExpiryError(pem: string, at: number): string | undefined {
  const certificate = tryOr(() => parseCertificate(pem), undefined);
  return certificate && at > parseTime(certificate.notAfter) ? findValidityError(certificate, at) : undefined;
}

const matchesHostname = (pattern: string, name: string): boolean =>
  pattern === name || (pattern.startsWith('*.') && pattern.slice(1) === name.slice(name.indexOf('.')));

function findHostnameError({ ips, dnsNames }: Certificate, name: string): string | undefined {
  const address = parseIpAddress(name.replace(/^\[(.*)\]$/, '$1'));
  const known = address ? ips : dnsNames;
  if (known.some((each) => matchesHostname(each.toLowerCase(), name.toLowerCase()))) return undefined;
  if (known.length > 0) return `x509: certificate is valid for ${known.join(', ')}, not ${name}`;
  return address
    ? `x509: cannot validate certificate for ${name} because it doesn't contain any IP SANs`
    : `x509: certificate is not valid for any names, but wanted to match ${name}`;
}

/**
 * Go's error if a PEM certificate is not valid for a host name or IP address. A certificate that cannot be parsed fails
 * the signature check instead.
 */
export function hostnameMismatch(certificate: string, name: string): string | undefined {
  return tryOr(() => findHostnameError(parseCertificate(certificate), name), undefined);
}

/** Whether a PEM bundle has the certificate's signer, or the certificate itself. Throws if one is malformed. */
export function isTrustedBy(certificate: Certificate | string, authorities: string): boolean {
  const [pem] = splitPemCertificates(typeof certificate === 'string' ? certificate : certificate.pem);
  return splitPemCertificates(authorities).some((each) => each === pem || isSignedByCa(certificate, each));
}

function findAuthorityError(served: Certificate, authorities: string): string | undefined {
  if (isTrustedBy(served, authorities)) return undefined;

  const first = splitPemCertificates(authorities)
    .map(parseCertificate)
    .find((each) => hasIssuerName(served, each));
  const hint =
    first &&
    (first.isCA
      ? 'crypto/rsa: verification error'
      : 'x509: invalid signature: parent certificate cannot sign this kind of certificate');
  return `x509: certificate signed by unknown authority${first && hint ? ` (possibly because of ${goQuote(hint)} while trying to verify candidate authority certificate ${goQuote(first.CN)})` : ''}`;
}

/** Returns the error if the bundle does not trust the certificate, otherwise undefined. */
export const findSignatureError = (certificate: string, authorities: string): string | undefined =>
  findAuthorityError(parseCertificate(certificate), authorities);

/** Returns the verification error for a server certificate, or undefined if it is trusted. */
export function findServerCertificateError(
  certificatePem: string,
  { authorities, name }: TlsVerifyOptions,
  now: number,
  zone?: TimeZone,
): string | undefined {
  const served = parseCertificate(certificatePem);
  return (
    findValidityError(served, now, zone) ?? findHostnameError(served, name) ?? findAuthorityError(served, authorities)
  );
}

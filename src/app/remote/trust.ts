// The certificate authorities (CAs) that the client trusts, chosen as Go's crypto/x509 does.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import tls from 'node:tls';
import { tryOr } from '#lib/errors.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';

type Environment = Readonly<Record<string, string | undefined>>;

const bundleFiles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
const bundleDirectories = ['/etc/ssl/certs', '/etc/pki/tls/certs'];

/** OpenSSL's auxiliary trust settings, in DER: trusted for TLS server authentication (1.3.6.1.5.5.7.3.1). */
const trustedForServers = Buffer.from('300c300a06082b06010505070301', 'hex');

/**
 * Go trusts every certificate in its pool. OpenSSL trusts one that is not self-signed only if it is explicitly marked.
 */
function toTrustAnchor(certificate: string): string {
  const der = Buffer.from(certificate.replace(/-----[A-Z ]+-----/g, ''), 'base64');
  const body = Buffer.concat([der, trustedForServers])
    .toString('base64')
    .replace(/.{1,64}/g, '$&\n');
  return `-----BEGIN TRUSTED CERTIFICATE-----\n${body}-----END TRUSTED CERTIFICATE-----\n`;
}

const readCertificates = (path: string): string[] =>
  tryOr(() => splitPemCertificates(readFileSync(path, 'latin1')), []);

function readSystemBundles({ SSL_CERT_FILE, SSL_CERT_DIR }: Environment): string[] {
  const file = SSL_CERT_FILE || bundleFiles.find((path) => readCertificates(path).length > 0);
  const directories = SSL_CERT_DIR ? SSL_CERT_DIR.split(':') : bundleDirectories;
  const paths = directories.flatMap((directory) =>
    tryOr(() => readdirSync(directory).map((name) => join(directory, name)), []),
  );
  return [...new Set([...(file ? [file] : []), ...paths].flatMap(readCertificates))];
}

/** Used when the kubeconfig has no CA. Falls back to the CAs built into Node.js if the system store cannot be read. */
export function systemAuthorities(env: Environment): string[] {
  const bundles = process.platform === 'darwin' || process.platform === 'win32' ? [] : readSystemBundles(env);
  if (bundles.length > 0) return bundles.map(toTrustAnchor);
  return [...tls.rootCertificates, ...tls.getCACertificates('system')];
}

export const parseTrustAnchors = (pem: string): string[] => splitPemCertificates(pem).map(toTrustAnchor);

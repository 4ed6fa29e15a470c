// Loads certificates and keys from PEM files, with the errors of client-go and crypto/tls.
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { succeeds } from '#lib/errors.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import { validateKeyPair } from '#lib/pki/keyPair.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { ConfigFileError, type FileReader, readRequired, wrapError } from './errors.ts';

// Parsing keys is slow, and the start of a component is replayed whenever its log is read.
const certificatesProblem = memoizeByText((text: string) => {
  const certificates = splitPemCertificates(text);
  if (certificates.length === 0) return 'data does not contain any valid RSA or ECDSA certificates';
  return certificates.every((each) => succeeds(() => parseCertificate(each)))
    ? undefined
    : 'x509: malformed certificate';
});
const privateKeyProblem = memoizeByText((text: string) =>
  succeeds(() => createPrivateKey(text)) ? undefined : 'data does not contain a valid RSA or ECDSA private key',
);
const publicKeyProblem = memoizeByText((text: string) =>
  succeeds(() => createPublicKey(text)) ? undefined : 'data does not contain any valid RSA or ECDSA public keys',
);

function throwIfProblem(problem: string | undefined): void {
  if (problem !== undefined) throw new ConfigFileError(problem);
}

export const hasValidCertificates = (text: string): boolean => certificatesProblem(text) === undefined;
export const isValidPrivateKey = (text: string): boolean => privateKeyProblem(text) === undefined;

export const checkCertificates = (text: string): void => throwIfProblem(certificatesProblem(text));
export const checkKeyPair = (certificate: string, key: string): void =>
  throwIfProblem(validateKeyPair(certificate, key));

export function loadPrivateKey(path: string, read: FileReader): void {
  const text = readRequired(read, path);
  wrapError(`error reading private key file ${path}`, () => throwIfProblem(privateKeyProblem(text)));
}

export function loadPublicKeys(path: string, read: FileReader): void {
  const text = readRequired(read, path);
  wrapError(`error reading public key file ${path}`, () => throwIfProblem(publicKeyProblem(text)));
}

/** `purpose` is upstream's name for the bundle, such as `client-ca-bundle`. */
export function loadCABundle(purpose: string, path: string, read: FileReader): void {
  const name = JSON.stringify(`${purpose}::${path}`);
  const text = readRequired(read, path);
  if (text === '') throw new ConfigFileError(`missing content for CA bundle ${name}`);
  wrapError(`error loading CA bundle for ${name}`, () => checkCertificates(text));
}

/** `purpose` is upstream's name for a pair that is reloaded when it changes, such as `serving-cert`. */
export function loadKeyPair(certificatePath: string, keyPath: string, read: FileReader, purpose?: string): void {
  const certificate = readRequired(read, certificatePath);
  const key = readRequired(read, keyPath);
  if (purpose && (certificate === '' || key === ''))
    throw new ConfigFileError(
      `missing content for serving cert ${JSON.stringify(`${purpose}::${certificatePath}::${keyPath}`)}`,
    );
  checkKeyPair(certificate, key);
}

// Reads, issues and writes the certificates and keys on a host's disk.

import { createPrivateKey } from 'node:crypto';
import { CobraError } from '#clients/cobra/index.ts';
import { checkCertificates } from '#kubernetes/componentconfig/pem.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { parseTime } from '#lib/json.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { type Certificate, type KeyPair, parseCertificate } from '#lib/pki/x509.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import {
  filesOf,
  logKlogWarning,
  pathExists,
  seededRandomBytes,
  seededRandomInt,
  writeFileWithParents,
} from './host.ts';
import {
  type CertificateAndKey,
  type CertificateKeyMaterial,
  computeValidityPeriod,
  createSignedCertificate,
  type KubeadmCertificateSubject,
} from './phases/certificates.ts';
import type { ClusterConfiguration } from './phases/configuration.ts';
import { wrapErrors } from './wrapErrors.ts';

export const generateSeededKeyPair = (call: CommandCall, name: string): KeyPair =>
  rsaKeyPairAt(seededRandomInt(call, keyCount, 'key', name));

/** Generates the random parts of a certificate: its key pair and serial number. */
export const generateKeysAndSerial = (call: CommandCall, name: string): CertificateKeyMaterial => ({
  keys: generateSeededKeyPair(call, name),
  serial: BigInt.asUintN(63, Buffer.from(seededRandomBytes(call, 8, 'serial', name)).readBigUInt64BE()) + 1n,
});

function readWith<T>(call: CommandCall, path: string, what: string, parse: (text: string) => T): T {
  const text = withErrorPrefix(
    `couldn't load the ${what} file ${path}: `,
    () => filesOf(call).readFile(path),
    CobraError,
  );
  return parse(text);
}

/** Reads the first certificate in a file. */
export const loadPkiCertificate = (call: CommandCall, directory: string, name: string): string =>
  readWith(call, `${directory}/${name}.crt`, 'certificate', (text) => {
    const path = `${directory}/${name}.crt`;
    wrapErrors(`couldn't load the certificate file ${path}: error reading ${path}`, () => checkCertificates(text));
    return splitPemCertificates(text)[0] as string;
  });

export const loadPkiKey = (call: CommandCall, directory: string, name: string): string =>
  readWith(call, `${directory}/${name}.key`, 'private key', (text) => {
    try {
      createPrivateKey(text);
      return text;
    } catch {
      const path = `${directory}/${name}.key`;
      throw new CobraError(
        `couldn't load the private key file ${path}: error reading private key file ${path}: data does not contain a valid RSA or ECDSA private key`,
      );
    }
  });

const loadCertificateAndKey = (call: CommandCall, directory: string, name: string): CertificateAndKey => ({
  certificate: wrapErrors('failed to load certificate', () => loadPkiCertificate(call, directory, name)),
  key: wrapErrors('failed to load key', () => loadPkiKey(call, directory, name)),
});

/** Loads the CA that signs the client certificates in kubeconfigs. */
export const loadKubeconfigCa = (call: CommandCall, directory: string): CertificateAndKey =>
  wrapErrors("couldn't create a kubeconfig; the CA files couldn't be loaded", () =>
    loadCertificateAndKey(call, directory, 'ca'),
  );

const goTime = (text: string): string => `${text.replace('T', ' ').replace('Z', '')} +0000 UTC`;

/** Warns if a certificate has expired or is not valid yet. */
export function checkValidityPeriod(call: CommandCall, name: string, { notBefore, notAfter }: Certificate): void {
  const now = machineOf(call).now();
  const problem =
    now < parseTime(notBefore) ? 'is not valid yet' : now > parseTime(notAfter) ? 'has expired' : undefined;
  if (problem)
    logKlogWarning(
      call,
      'certs.go:474',
      `WARNING: could not validate bounds for certificate ${name}: the certificate ${problem}: NotBefore: ${goTime(notBefore)}, NotAfter: ${goTime(notAfter)}`,
    );
}

export const certificateOrKeyExists = (call: CommandCall, directory: string, name: string): boolean =>
  pathExists(call, `${directory}/${name}.crt`) || pathExists(call, `${directory}/${name}.key`);

export function loadCertificateAuthority(call: CommandCall, directory: string, name: string): CertificateAndKey {
  if (!certificateOrKeyExists(call, directory, name))
    throw new CobraError(`couldn't load ${name} certificate authority from ${directory}`);
  const found = wrapErrors(`failure loading ${name} certificate authority`, () =>
    loadCertificateAndKey(call, directory, name),
  );
  const certificate = parseCertificate(found.certificate);
  checkValidityPeriod(call, name, certificate);
  if (!certificate.isCA) throw new CobraError(`${name} certificate is not a certificate authority`);
  return found;
}

export function writeCertificateAndKey(
  call: CommandCall,
  directory: string,
  name: string,
  { certificate, key }: CertificateAndKey,
): void {
  writeFileWithParents(call, `${directory}/${name}.key`, key);
  writeFileWithParents(call, `${directory}/${name}.crt`, certificate, 0o644);
}

/** Issues a certificate that is valid from now for the cluster's configured validity period. */
export const issueKubeadmCertificate = (
  call: CommandCall,
  authority: CertificateAndKey,
  subject: KubeadmCertificateSubject,
  cluster: ClusterConfiguration,
  name: string,
): CertificateAndKey =>
  createSignedCertificate(
    authority,
    subject,
    generateKeysAndSerial(call, name),
    computeValidityPeriod({ authority: 'ca' }, cluster, machineOf(call).now()),
  );

/** A CA is external if its certificate is present but its key is not, so it cannot sign on this host. */
export const isExternalCa = (call: CommandCall, directory: string, name: string): boolean =>
  pathExists(call, `${directory}/${name}.crt`) && !pathExists(call, `${directory}/${name}.key`);

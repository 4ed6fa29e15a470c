// Sprig's functions that generate keys and certificates.
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { withErrorPrefix } from '#lib/errors.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';
import { fromBase64 } from '#lib/go/goBase64.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { goText } from '#lib/go/goPrintf.ts';
import { type GoFunction, type GoType, withGoType } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { pem, readPem } from '#lib/pki/der.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { ecKeyPair, issueCertificate, parseCertificate } from '#lib/pki/x509.ts';
import type { TemplateFunctionDeps } from '../templateFunctionDeps.ts';

interface CertificateKeyPair {
  Cert: string;
  Key: string;
}

const pairType: GoType = { name: 'sprig.certificate', kind: 'struct' };
const pairOf = (Cert: string, Key: string): CertificateKeyPair => withGoType({ Cert, Key }, pairType);

/** The PKCS #8 prefix that precedes the 32 bytes of an Ed25519 key. */
const ed25519Head = Buffer.from('302e020100300506032b657004220420', 'hex');

function decodeBase64(text: string, label: string): string {
  try {
    return fromBase64(text).toString();
  } catch {
    throw new Error(`unable to decode base64 ${label}`);
  }
}

function publicKeyOf(privateKey: string): string {
  try {
    return createPublicKey(createPrivateKey(privateKey)).export({ format: 'pem', type: 'spki' }).toString();
  } catch {
    throw new Error(
      privateKey.includes('-----BEGIN')
        ? 'parsing RSA private key from PEM: asn1: structure error'
        : 'no PEM data in input',
    );
  }
}

function customPair(certificate: string, key: string): CertificateKeyPair {
  const cert = decodeBase64(certificate, 'certificate');
  const privateKey = decodeBase64(key, 'private key');
  if (!readPem(cert, 'CERTIFICATE')) throw new Error('unable to decode certificate');
  parseCertificate(cert);
  withErrorPrefix('error parsing private key: ', () => publicKeyOf(privateKey));
  return pairOf(cert, privateKey);
}

function parseIpAddresses(values: readonly Json[] = []): string[] {
  return values.map((value) => {
    if (typeof value !== 'string') throw new Error(`error parsing ip: ${goText(value)} is not a string`);
    if (!parseIpAddress(value)) throw new Error(`error parsing ip: ${value}`);
    return value;
  });
}

function parseDnsNames(values: readonly Json[] = []): string[] {
  const wrong = values.find((value) => typeof value !== 'string');
  if (wrong !== undefined) throw new Error(`error processing alternate dns name: ${goText(wrong)} is not a string`);
  return [...values];
}

/** Validates a user-supplied private key, whose public key goes into the certificate. */
function validatePrivateKey(key: string): string {
  return withErrorPrefix('parsing private key: ', () => {
    publicKeyOf(key);
    return key;
  });
}

export function createCertificateFunctions({
  now,
  random,
}: TemplateFunctionDeps): Readonly<Record<string, GoFunction>> {
  const rsaKey = (): string => rsaKeyPairAt(Buffer.from(random(6)).readUIntBE(0, 6) % keyCount).privateKey;

  function issue(
    name: string,
    ips: readonly Json[],
    dnsNames: readonly Json[],
    days: number,
    key: string,
    signer?: CertificateKeyPair,
    isCA = false,
  ): CertificateKeyPair {
    if (signer && !readPem(signer.Cert, 'CERTIFICATE')) throw new Error('unable to decode certificate');
    const certificate = issueCertificate({
      subject: { CN: name },
      issuer: { CN: signer ? parseCertificate(signer.Cert).CN : name },
      serial: BigInt(`0x${Buffer.from(random(15)).toString('hex')}`) + 1n,
      notBefore: now(),
      notAfter: now() + days * 86_400_000,
      isCA,
      ips: parseIpAddresses(ips),
      dnsNames: parseDnsNames(dnsNames),
      usages: ['digital signature', 'key encipherment', 'server auth', 'client auth'],
      publicKey: publicKeyOf(key),
      signKey: signer?.Key ?? key,
    });
    return pairOf(certificate, key);
  }

  function privateKey(type: string): string {
    if (type === '' || type === 'rsa') return rsaKey();
    if (type === 'ecdsa') return ecKeyPair(random(32)).privateKey;
    return type === 'ed25519' ? pem('PRIVATE KEY', Buffer.concat([ed25519Head, random(32)])) : `Unknown type ${type}`;
  }

  return {
    buildCustomCert: goFunction('string string', customPair),
    genCA: goFunction('string int', (name, days) => issue(name, [], [], days, rsaKey(), undefined, true)),
    genCAWithKey: goFunction('string int string', (name, days, key) =>
      issue(name, [], [], days, validatePrivateKey(key), undefined, true),
    ),
    genPrivateKey: goFunction('string', privateKey),
    genSelfSignedCert: goFunction('string list list int', (name, ips, names, days) =>
      issue(name, ips, names, days, rsaKey()),
    ),
    genSelfSignedCertWithKey: goFunction('string list list int string', (name, ips, names, days, key) =>
      issue(name, ips, names, days, validatePrivateKey(key)),
    ),
    genSignedCert: goFunction('string list list int sprig.certificate', (name, ips, names, days, ca) =>
      issue(name, ips, names, days, rsaKey(), ca),
    ),
    genSignedCertWithKey: goFunction(
      'string list list int sprig.certificate string',
      (name, ips, names, days, ca, key) => issue(name, ips, names, days, validatePrivateKey(key), ca),
    ),
  };
}

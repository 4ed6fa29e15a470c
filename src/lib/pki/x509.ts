// A minimal PKI: certificates, certificate requests and signed tokens. All signatures are deterministic.
import { createHash, createPublicKey, verify as verifySignature, X509Certificate } from 'node:crypto';
import { formatIpBytes, parseIpAddress } from '../formats/ip.ts';
import { deepCopy } from '../json.ts';
import { memoizeByText } from '../memoize.ts';
import { hasAtLeast } from '../tuples.ts';
import {
  bits,
  boolean,
  contextTag,
  type DerValue,
  decodeDerTime,
  decodeNameAttributes,
  decodeOid,
  der,
  integer,
  octets,
  oid,
  pem,
  readDer,
  readDerChildren,
  readDerFields,
  readPem,
  sequence,
  tags,
  time,
  utf8,
} from './der.ts';
import type { KeyPair } from './keyEncoding.ts';
import { encodePublicKey, keyIdOf, loadSigningKey } from './signingKey.ts';

export { detachedSignature, signJwt, verifyJwt } from './jwt.ts';
export { ecKeyPair, type KeyPair, rsaKeyPair } from './keyEncoding.ts';

interface CertificateSubject {
  CN: string;
  O: string[];
}

export type KeyUsage = 'digital signature' | 'key encipherment' | 'cert sign' | 'client auth' | 'server auth';

/** The attributes of a distinguished name as OID and value pairs, in their original order. */
export type DistinguishedNameAttributes = readonly (readonly [type: string, value: string])[];

interface DistinguishedName {
  CN: string;
  O?: readonly string[];
  parts?: DistinguishedNameAttributes | undefined;
}

export interface CertificateOptions {
  subject: DistinguishedName;
  issuer: DistinguishedName;
  serial: bigint | number;
  /** Epoch milliseconds. */
  notBefore: number;
  notAfter: number;
  isCA?: boolean;
  dnsNames?: readonly string[];
  ips?: readonly string[];
  usages?: readonly KeyUsage[];
  /** PEM of the subject's public key. */
  publicKey: string;
  /** PEM of the issuer's private key. */
  signKey: string;
}

export interface Certificate {
  subject: CertificateSubject;
  CN: string;
  O: string[];
  issuer: CertificateSubject;
  serial: bigint;
  notBefore: string;
  notAfter: string;
  isCA: boolean;
  dnsNames: string[];
  ips: string[];
  /** The extended key usages as OIDs. If absent, any usage is allowed. */
  extendedUsages?: string[];
  publicKey: string;
  pem: string;
}

export interface CertificateRequest {
  subject: CertificateSubject;
  CN: string;
  O: string[];
  dnsNames: string[];
  ips: string[];
  publicKey: string;
}

const oids = {
  CN: '2.5.4.3',
  O: '2.5.4.10',
  ed25519: '1.3.101.112',
  subjectKeyId: '2.5.29.14',
  keyUsage: '2.5.29.15',
  subjectAltName: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  authorityKeyId: '2.5.29.35',
  extKeyUsage: '2.5.29.37',
  serverAuth: '1.3.6.1.5.5.7.3.1',
  clientAuth: '1.3.6.1.5.5.7.3.2',
  anyUsage: '2.5.29.37.0',
  extensionRequest: '1.2.840.113549.1.9.14',
} as const;

function nameDer({ CN, O = [], parts }: DistinguishedName): Buffer {
  const part = (type: string, value: string): Buffer => der(tags.set, sequence(oid(type), utf8(value)));
  if (parts) return sequence(...parts.map(([type, value]) => part(type, value)));
  return sequence(...O.map((value) => part(oids.O, value)), ...(CN ? [part(oids.CN, CN)] : []));
}

const keyUsageBits: Partial<Record<KeyUsage, number>> = {
  'digital signature': 0x80,
  'key encipherment': 0x20,
  'cert sign': 0x04,
};

function ipBytes(text: string): Buffer {
  const address = parseIpAddress(text);
  if (!address) throw new Error(`${text} is not an IP address`);
  const length = address.family === 4 ? 8 : 32;
  return Buffer.from(address.bits.toString(16).padStart(length, '0'), 'hex');
}

function extensions(
  { isCA, usages = [], dnsNames = [], ips = [], publicKey, issuer, subject }: CertificateOptions,
  signerKeyId: Buffer,
): Buffer {
  const extension = (type: string, isCritical: boolean, value: Buffer): Buffer =>
    sequence(oid(type), ...(isCritical ? [boolean(true)] : []), octets(value));
  const items: Buffer[] = [];
  const usage = usages.reduce((sum, name) => sum | (keyUsageBits[name] ?? 0), isCA ? 0xa4 : 0);
  if (usage) items.push(extension(oids.keyUsage, true, bits(Buffer.from([usage]), Math.log2(usage & -usage))));

  const extended = [
    ...(usages.includes('server auth') ? [oid(oids.serverAuth)] : []),
    ...(usages.includes('client auth') ? [oid(oids.clientAuth)] : []),
  ];
  if (extended.length > 0) items.push(extension(oids.extKeyUsage, false, sequence(...extended)));
  items.push(extension(oids.basicConstraints, true, isCA ? sequence(boolean(true)) : sequence()));
  if (isCA) items.push(extension(oids.subjectKeyId, false, octets(keyIdOf(encodePublicKey(publicKey)))));

  // A self-signed certificate needs no authority key identifier.
  if (!nameDer(issuer).equals(nameDer(subject)))
    items.push(extension(oids.authorityKeyId, false, sequence(contextTag(0, signerKeyId, false))));
  if (dnsNames.length + ips.length > 0)
    items.push(extension(oids.subjectAltName, false, alternativeNames(dnsNames, ips)));
  return contextTag(3, sequence(...items));
}

/** Issues a signed certificate and returns it as PEM. */
export function issueCertificate(options: CertificateOptions): string {
  const { subject, issuer, serial, notBefore, notAfter, publicKey, signKey } = options;
  const { keyId, algorithm, sign } = loadSigningKey(signKey);
  const spki = encodePublicKey(publicKey);
  const validity = sequence(time(notBefore), time(notAfter));
  const body = sequence(
    contextTag(0, integer(2n)),
    integer(BigInt(serial)),
    algorithm,
    nameDer(issuer),
    validity,
    nameDer(subject),
    spki,
    extensions(options, keyId),
  );
  return pem('CERTIFICATE', sequence(body, algorithm, bits(sign(body))));
}

function subjectOf(name: DerValue): CertificateSubject {
  const subject: CertificateSubject = { CN: '', O: [] };
  for (const [type, value] of decodeNameAttributes(name)) {
    if (type === oids.CN) subject.CN = value;
    else if (type === oids.O) subject.O.push(value);
  }
  return subject;
}

type Extras = Pick<Certificate, 'isCA' | 'dnsNames' | 'ips' | 'extendedUsages'>;

function readExtensions(list: DerValue | undefined): Extras {
  const extras: Extras = { isCA: false, dnsNames: [], ips: [] };
  for (const extension of list ? readDerChildren(list) : []) {
    const parts = readDerFields(extension, 2);
    const type = decodeOid(parts[0].content);
    const value = readDer((parts[2] ?? parts[1]).content);
    if (type === oids.basicConstraints) extras.isCA = readDerChildren(value)[0]?.content[0] === 0xff;
    if (type === oids.extKeyUsage)
      extras.extendedUsages = readDerChildren(value).map(({ content }) => decodeOid(content));
    if (type !== oids.subjectAltName) continue;
    for (const name of readDerChildren(value)) {
      if (name.tag === 0x82) extras.dnsNames.push(name.content.toString('latin1'));
      if (name.tag === 0x87) extras.ips.push(formatIpBytes(name.content));
    }
  }
  return extras;
}

/** Every connection checks certificates. */
const parseShared = memoizeByText(decodeCertificate);

/** Parses a PEM certificate. Throws if the text contains none. */
export const parseCertificate = (text: string): Certificate => deepCopy(parseShared(text));

function decodeCertificate(text: string): Certificate {
  const bytes = readPem(text, 'CERTIFICATE');
  if (!bytes) throw new Error('data does not contain any valid RSA or ECDSA certificates');

  const [body] = readDerFields(readDer(bytes), 1);
  const fields = readDerChildren(body);
  const afterVersion = fields.slice(fields[0]?.tag === 0xa0 ? 1 : 0);
  if (!hasAtLeast(afterVersion, 6)) throw new Error('x509: malformed certificate');

  const [serial, , issuer, validity, name, spki] = afterVersion;
  const [notBefore, notAfter] = readDerFields(validity, 2);
  const wrapped = fields.find((field) => field.tag === 0xa3);
  const subject = subjectOf(name);
  return {
    subject,
    ...subject,
    issuer: subjectOf(issuer),
    serial: BigInt(`0x${serial.content.toString('hex')}`),
    notBefore: decodeDerTime(notBefore),
    notAfter: decodeDerTime(notAfter),
    ...readExtensions(wrapped && readDer(wrapped.content)),
    publicKey: pem('PUBLIC KEY', spki.bytes),
    pem: pem('CERTIFICATE', bytes),
  };
}

/** SHA-256 of a certificate's bytes, in hex. */
export const fingerprint = (certificate: Certificate): string =>
  createHash('sha256')
    .update(readPem(certificate.pem, 'CERTIFICATE') as Buffer)
    .digest('hex');

const isFor =
  (expected: string) =>
  ({ extendedUsages }: Certificate): boolean =>
    !extendedUsages || extendedUsages.some((usage) => usage === expected || usage === oids.anyUsage);

/** Whether the certificate is valid for client authentication. */
export const allowsClientAuth = isFor(oids.clientAuth);
export const allowsServerAuth = isFor(oids.serverAuth);

/** Whether the first certificate's issuer matches the second certificate's subject. */
export const hasIssuerName = ({ issuer }: Certificate, { subject }: Certificate): boolean =>
  issuer.CN === subject.CN && issuer.O.join('\n') === subject.O.join('\n');

/** Maps a certificate's PEM to that of the CA known to have signed it. */
const signers = new Map<string, string>();

/**
 * Records a known signer to skip signature verification, whose crypto code takes longer to load than most commands take
 * to run.
 */
export function rememberSigner(certificate: string, ca: string): void {
  signers.set(certificate.trim(), ca.trim());
}

const hasValidSignature = memoizeByText((certificate: string, publicKey: string) =>
  new X509Certificate(certificate).verify(createPublicKey(publicKey)),
);

/** Whether the CA signed the certificate and is allowed to sign. The caller must check the validity period. */
export function isSignedByCa(certificate: Certificate | string, ca: Certificate | string): boolean {
  const pemOf = (each: Certificate | string): string => (typeof each === 'string' ? each : each.pem).trim();
  const text = pemOf(certificate);
  const signer = pemOf(ca);
  if (signers.get(text) === signer) return true;
  const issued = typeof certificate === 'string' ? parseCertificate(certificate) : certificate;
  const issuer = typeof ca === 'string' ? parseCertificate(ca) : ca;
  return issuer.isCA && hasIssuerName(issued, issuer) && hasValidSignature(issued.pem, issuer.publicKey);
}

const digests: Readonly<Record<string, string | null>> = {
  [oids.ed25519]: null,
  '1.2.840.113549.1.1.5': 'sha1',
  '1.2.840.113549.1.1.11': 'sha256',
  '1.2.840.113549.1.1.12': 'sha384',
  '1.2.840.113549.1.1.13': 'sha512',
  '1.2.840.10045.4.3.2': 'sha256',
  '1.2.840.10045.4.3.3': 'sha384',
  '1.2.840.10045.4.3.4': 'sha512',
};

/**
 * Parses a certificate request from openssl or from this program, with any RSA, EC or Ed25519 key, and verifies its
 * signature. Throws if it is invalid.
 */
export function parseCertificateRequest(text: string): CertificateRequest {
  const bytes = readPem(text, '(?:NEW )?CERTIFICATE REQUEST');
  if (!bytes) throw new Error('PEM block type must be CERTIFICATE REQUEST');

  const [body, algorithm, signature] = readDerFields(readDer(bytes), 3);
  const [, name, spki, attributes] = readDerFields(body, 3);
  const publicKey = pem('PUBLIC KEY', spki.bytes);
  const digest = digests[decodeOid(readDerFields(algorithm, 1)[0].content)];
  if (digest === undefined) throw new Error('x509: cannot verify signature: algorithm unimplemented');
  if (!verifySignature(digest, body.bytes, createPublicKey(publicKey), signature.content.subarray(1)))
    throw new Error('x509: invalid signature');

  const extensionRequest =
    attributes &&
    readDerChildren(attributes).find(
      (attribute) => decodeOid(readDerFields(attribute, 1)[0].content) === oids.extensionRequest,
    );
  const { dnsNames, ips } = readExtensions(
    extensionRequest && readDerChildren(readDerFields(extensionRequest, 2)[1])[0],
  );
  const subject = subjectOf(name);
  return { subject, ...subject, dnsNames, ips, publicKey };
}

const alternativeNames = (dnsNames: readonly string[], ips: readonly string[]): Buffer =>
  sequence(
    ...dnsNames.map((name) => contextTag(2, Buffer.from(name), false)),
    ...ips.map((ip) => contextTag(7, ipBytes(ip), false)),
  );

/** Creates a certificate request signed with the subject's key and returns it as PEM. */
export function createCertificateRequest(
  subject: DistinguishedName,
  keys: KeyPair,
  { dnsNames = [], ips = [] }: { dnsNames?: readonly string[]; ips?: readonly string[] } = {},
): string {
  const { algorithm, sign } = loadSigningKey(keys.privateKey);
  const spki = encodePublicKey(keys.publicKey);
  const extensionRequest =
    dnsNames.length + ips.length === 0
      ? []
      : [
          sequence(
            oid(oids.extensionRequest),
            der(tags.set, sequence(sequence(oid(oids.subjectAltName), octets(alternativeNames(dnsNames, ips))))),
          ),
        ];
  const body = sequence(integer(0n), nameDer(subject), spki, contextTag(0, Buffer.concat(extensionRequest)));
  return pem('CERTIFICATE REQUEST', sequence(body, algorithm, bits(sign(body))));
}

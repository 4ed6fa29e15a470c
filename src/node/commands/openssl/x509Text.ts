// Parses certificates and certificate requests, and formats them as `openssl -text` does.
import { createHash, createPublicKey, type KeyObject } from 'node:crypto';
import { shortMonthNames } from '#lib/formats/calendar.ts';
import { formatIpAddress } from '#lib/formats/ip.ts';
import { type DerValue, decodeDerTime, decodeOid, pem, readDer, readDerChildren, readPem } from '#lib/pki/der.ts';
import { cannotReadError } from './errors.ts';
import { decodeDerSubject, formatOpensslName, type OpensslSubject } from './names.ts';

interface Extension {
  type: string;
  critical: boolean;
  value: DerValue;
}

export interface OpensslCertificate {
  bytes: Buffer;
  version: number;
  serial: Buffer;
  algorithm: string;
  issuer: OpensslSubject | undefined;
  notBefore: string;
  notAfter: string;
  subject: OpensslSubject;
  publicKey: string;
  extensions: readonly Extension[];
  signature: Buffer;
}

const algorithms: Readonly<Record<string, string>> = {
  '1.2.840.113549.1.1.5': 'sha1WithRSAEncryption',
  '1.2.840.113549.1.1.11': 'sha256WithRSAEncryption',
  '1.2.840.113549.1.1.12': 'sha384WithRSAEncryption',
  '1.2.840.113549.1.1.13': 'sha512WithRSAEncryption',
  '1.2.840.10045.4.3.2': 'ecdsa-with-SHA256',
  '1.2.840.10045.4.3.3': 'ecdsa-with-SHA384',
  '1.3.101.112': 'ED25519',
};

const decodeExtensions = (list: DerValue | undefined): Extension[] =>
  (list ? readDerChildren(list) : []).map((extension) => {
    const parts = readDerChildren(extension) as [DerValue, DerValue, DerValue?];
    const value = parts[2] ?? parts[1];
    return {
      type: decodeOid(parts[0].content),
      critical: parts[2] !== undefined && parts[1].content[0] === 0xff,
      value: readDer(value.content),
    };
  });

const algorithmOf = (value: DerValue): string =>
  algorithms[decodeOid((readDerChildren(value)[0] as DerValue).content)] ?? 'unknown';

/** Parses the first certificate in a PEM string. Throws OpensslError. */
export function readCertificate(text: string, path: string, what = 'certificate'): OpensslCertificate {
  const bytes = readPem(text, '(?:TRUSTED )?CERTIFICATE');
  if (!bytes) throw cannotReadError(what, path);

  const [body, , signature] = readDerChildren(readDer(bytes)) as [DerValue, DerValue, DerValue];
  const fields = readDerChildren(body);
  const hasVersion = fields[0]?.tag === 0xa0;
  const [serial, algorithm, issuer, validity, subject, spki] = fields.slice(hasVersion ? 1 : 0) as [
    DerValue,
    DerValue,
    DerValue,
    DerValue,
    DerValue,
    DerValue,
  ];
  const [notBefore, notAfter] = readDerChildren(validity) as [DerValue, DerValue];
  const wrapped = fields.find(({ tag }) => tag === 0xa3);
  return {
    bytes,
    version: hasVersion ? ((readDerChildren(fields[0] as DerValue)[0] as DerValue).content[0] ?? 0) + 1 : 1,
    serial: serial.content,
    algorithm: algorithmOf(algorithm),
    issuer: decodeDerSubject(issuer),
    notBefore: decodeDerTime(notBefore),
    notAfter: decodeDerTime(notAfter),
    subject: decodeDerSubject(subject),
    publicKey: pem('PUBLIC KEY', spki.bytes),
    extensions: decodeExtensions(wrapped && readDer(wrapped.content)),
    signature: signature.content.subarray(1),
  };
}

/** Parses a certificate request into the same structure, without issuer or validity period. Throws OpensslError. */
export function readRequest(text: string, path: string, what = 'certificate request'): OpensslCertificate {
  const bytes = readPem(text, '(?:NEW )?CERTIFICATE REQUEST');
  if (!bytes) throw cannotReadError(what, path);
  const [body, algorithm, signature] = readDerChildren(readDer(bytes)) as [DerValue, DerValue, DerValue];
  const [, name, spki, attributes] = readDerChildren(body) as [DerValue, DerValue, DerValue, DerValue | undefined];
  const requestedExtensions =
    attributes &&
    readDerChildren(attributes).find(
      (attribute) => decodeOid((readDerChildren(attribute)[0] as DerValue).content) === '1.2.840.113549.1.9.14',
    );
  return {
    bytes,
    version: 1,
    serial: Buffer.alloc(0),
    algorithm: algorithmOf(algorithm),
    issuer: undefined,
    notBefore: '',
    notAfter: '',
    subject: decodeDerSubject(name),
    publicKey: pem('PUBLIC KEY', spki.bytes),
    extensions: decodeExtensions(
      requestedExtensions && readDerChildren(readDerChildren(requestedExtensions)[1] as DerValue)[0],
    ),
    signature: signature.content.subarray(1),
  };
}

// Formats bytes as colon-separated uppercase hex.

export const formatColonHex = (bytes: Buffer): string =>
  (bytes.toString('hex').toUpperCase().match(/../g) ?? []).join(':');
const formatHexRows = (bytes: Buffer, width: number, indent: string): string[] => {
  const pairs = bytes.toString('hex').match(/../g) ?? [];
  return Array.from(
    { length: Math.ceil(pairs.length / width) },
    (_, i) =>
      `${indent}${pairs.slice(i * width, (i + 1) * width).join(':')}${(i + 1) * width < pairs.length ? ':' : ''}`,
  );
};

/** Formats a date as `Mar 2 10:00:00 2027 GMT`, with the day padded to two columns. */
export function formatOpensslDate(text: string): string {
  const date = new Date(text);
  return `${shortMonthNames[date.getUTCMonth()]} ${String(date.getUTCDate()).padStart(2)} ${date.toISOString().slice(11, 19)} ${date.getUTCFullYear()} GMT`;
}

export const modulusOf = (key: KeyObject): Buffer => Buffer.from(key.export({ format: 'jwk' }).n ?? '', 'base64url');

function keyLines(publicKey: string, indent: string): string[] {
  const key = createPublicKey(publicKey);
  const jwk = key.export({ format: 'jwk' }) as Record<string, string>;
  const algorithm =
    { rsa: 'rsaEncryption', ec: 'id-ecPublicKey', ed25519: 'ED25519' }[key.asymmetricKeyType as string] ?? 'unknown';
  const head = [`${indent}Subject Public Key Info:`, `${indent}    Public Key Algorithm: ${algorithm}`];
  if (key.asymmetricKeyType === 'rsa') {
    const modulus = modulusOf(key);
    return [
      ...head,
      `${indent}        Public-Key: (${modulus.length * 8} bit)`,
      `${indent}        Modulus:`,
      ...formatHexRows(Buffer.concat([Buffer.alloc(1), modulus]), 15, `${indent}            `),
      `${indent}        Exponent: 65537 (0x10001)`,
    ];
  }

  const point = Buffer.concat([
    ...(jwk.y ? [Buffer.from([4])] : []),
    ...[jwk.x, jwk.y].filter((part) => part !== undefined).map((part) => Buffer.from(part, 'base64url')),
  ]);
  const end = jwk.y ? [`${indent}        ASN1 OID: prime256v1`, `${indent}        NIST CURVE: P-256`] : [];
  return [
    ...head,
    `${indent}        ${jwk.y ? 'Public-Key: (256 bit)' : 'ED25519 Public-Key:'}`,
    `${indent}        pub:`,
    ...formatHexRows(point, 15, `${indent}            `),
    ...end,
  ];
}

const usages = [
  'Digital Signature',
  'Non Repudiation',
  'Key Encipherment',
  'Data Encipherment',
  'Key Agreement',
  'Certificate Sign',
  'CRL Sign',
];
const purposes: Readonly<Record<string, string>> = {
  '1.3.6.1.5.5.7.3.1': 'TLS Web Server Authentication',
  '1.3.6.1.5.5.7.3.2': 'TLS Web Client Authentication',
  '1.3.6.1.5.5.7.3.3': 'Code Signing',
};

/** The short name, title and formatter of each known extension, by OID. */
const knownExtensions: Readonly<
  Record<string, readonly [short: string, title: string, text: (value: DerValue) => string]>
> = {
  '2.5.29.14': ['subjectKeyIdentifier', 'X509v3 Subject Key Identifier', (value) => formatColonHex(value.content)],
  '2.5.29.15': [
    'keyUsage',
    'X509v3 Key Usage',
    ({ content }) => usages.filter((_, i) => ((content[1] ?? 0) >> (7 - i)) & 1).join(', '),
  ],
  '2.5.29.17': [
    'subjectAltName',
    'X509v3 Subject Alternative Name',
    (value) =>
      readDerChildren(value)
        .map(({ tag, content }) =>
          tag === 0x87
            ? `IP Address:${formatIpAddress({ family: content.length === 4 ? 4 : 6, bits: BigInt(`0x${content.toString('hex')}`) })}`
            : `${tag === 0x81 ? 'email' : tag === 0x86 ? 'URI' : 'DNS'}:${content.toString('latin1')}`,
        )
        .join(', '),
  ],
  '2.5.29.19': [
    'basicConstraints',
    'X509v3 Basic Constraints',
    (value) => `CA:${readDerChildren(value)[0]?.content[0] === 0xff ? 'TRUE' : 'FALSE'}`,
  ],
  '2.5.29.35': [
    'authorityKeyIdentifier',
    'X509v3 Authority Key Identifier',
    (value) => formatColonHex((readDerChildren(value)[0] as DerValue).content),
  ],
  '2.5.29.37': [
    'extendedKeyUsage',
    'X509v3 Extended Key Usage',
    (value) =>
      readDerChildren(value)
        .map(({ content }) => purposes[decodeOid(content)] ?? decodeOid(content))
        .join(', '),
  ],
};

/** Formats all extensions, or only those named in `wanted`. */
export const formatExtensionLines = (
  { extensions }: Pick<OpensslCertificate, 'extensions'>,
  indent: string,
  wanted?: readonly string[],
): string[] =>
  extensions.flatMap(({ type, critical, value }) => {
    const [short, title, text] = knownExtensions[type] ?? [type, type, (): string => '...'];
    return wanted && !wanted.includes(short)
      ? []
      : [`${indent}${title}: ${critical ? 'critical' : ''}`, `${indent}    ${text(value)}`];
  });

const signatureLines = ({ algorithm, signature }: OpensslCertificate): string[] => [
  `    Signature Algorithm: ${algorithm}`,
  '    Signature Value:',
  ...formatHexRows(signature, 18, '        '),
];

export function formatCertificateText(read: OpensslCertificate): string {
  const number = BigInt(`0x${read.serial.toString('hex') || '0'}`);
  const serial =
    read.serial.length <= 8
      ? [`        Serial Number: ${number} (0x${number.toString(16)})`]
      : ['        Serial Number:', `            ${formatColonHex(read.serial).toLowerCase()}`];
  return `${[
    'Certificate:',
    '    Data:',
    `        Version: ${read.version} (0x${read.version - 1})`,
    ...serial,
    `        Signature Algorithm: ${read.algorithm}`,
    `        Issuer: ${formatOpensslName(read.issuer as OpensslSubject)}`,
    '        Validity',
    `            Not Before: ${formatOpensslDate(read.notBefore)}`,
    `            Not After : ${formatOpensslDate(read.notAfter)}`,
    `        Subject: ${formatOpensslName(read.subject)}`,
    ...keyLines(read.publicKey, '        '),
    ...(read.extensions.length > 0
      ? ['        X509v3 extensions:', ...formatExtensionLines(read, '            ')]
      : []),
    ...signatureLines(read),
  ].join('\n')}\n`;
}

export function formatCsrText(read: OpensslCertificate): string {
  const requestedExtensions =
    read.extensions.length > 0
      ? ['        Attributes:', '            Requested Extensions:', ...formatExtensionLines(read, '                ')]
      : ['        Attributes:', '            (none)', '            Requested Extensions:'];
  return `${['Certificate Request:', '    Data:', '        Version: 1 (0x0)', `        Subject: ${formatOpensslName(read.subject)}`, ...keyLines(read.publicKey, '        '), ...requestedExtensions, ...signatureLines(read)].join('\n')}\n`;
}

export const computeHexDigest = (name: string, bytes: Uint8Array): string =>
  createHash(name).update(bytes).digest('hex');

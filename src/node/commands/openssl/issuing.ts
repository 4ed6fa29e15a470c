// openssl req and x509: certificate requests, self-signed certificates and CA-signed certificates.

import { createHash, createPublicKey } from 'node:crypto';
import { createCertificateRequest, issueCertificate, parseCertificateRequest } from '#lib/pki/x509.ts';
import { type CommandCall, type ShellProgram, write } from '#linux/shell/index.ts';
import { UnsimulatedOptionError } from '#linux/shell/tools/options.ts';
import {
  generateRsaKeyForPath,
  loadSigningKeyPair,
  type OpensslOptions,
  parseOpensslOptions,
  readOpensslInput,
  toOutputFormat,
  writeOpensslOutput,
} from './common.ts';
import { OpensslError } from './errors.ts';
import { getSetting, parseOpensslConfiguration, readExtensions } from './extensions.ts';
import { refuseUnsimulatedAlgorithm } from './keyTypes.ts';
import { formatOpensslName, type OpensslSubject, parseSubjectString } from './names.ts';
import { promptForSubject } from './subjectPrompt.ts';
import {
  computeHexDigest,
  formatCertificateText,
  formatColonHex,
  formatCsrText,
  formatExtensionLines,
  formatOpensslDate,
  modulusOf,
  type OpensslCertificate,
  readCertificate,
  readRequest,
} from './x509Text.ts';

const day = 24 * 3600_000;

function* fileLines(call: CommandCall, path: string | undefined): ShellProgram<string[]> {
  return path === undefined ? [] : (yield* readOpensslInput(call, path, 'configuration')).split('\n');
}

/** Derives a 20-byte serial number from the signed content and the current time. */
const serialFor = (call: CommandCall, text: string): bigint =>
  BigInt(`0x4${createHash('sha1').update(`${text}${call.shell.machine.now()}`).digest('hex').slice(1)}`);

const validity = (call: CommandCall, options: OpensslOptions): { notBefore: number; notAfter: number } => {
  const now = Math.floor(call.shell.machine.now() / 1000) * 1000;
  const days = options.value('days') ?? '30';
  if (!/^-?\d+$/.test(days))
    throw new OpensslError(
      `${call.args[0]}: Can't parse "${days}" as a number\n${call.args[0]}: Use -help for summary.`,
    );
  return { notBefore: now, notAfter: now + Number(days) * day };
};

/** Takes the subject from -subj, or else from the configuration file, or else from prompts. */
function* resolveSubject(
  call: CommandCall,
  options: OpensslOptions,
  config: readonly string[],
): ShellProgram<OpensslSubject> {
  const given = options.value('subj');
  if (given !== undefined) return parseSubjectString(given);
  const parts = config.flatMap(
    (line) =>
      /^\s*(CN|O|OU|C|ST|L|commonName|organizationName)\s*=\s*(.+?)\s*$/.exec(line)?.slice(1, 3).join('=') ?? [],
  );
  return parseSubjectString(
    `/${(parts.length > 0 ? parts : yield* promptForSubject(call, options.has('x509'))).join('/')}`,
  );
}

/** Reads the extensions of a request, or with -x509 those of a certificate. Each has its own section. */
function readRequestedExtensions(lines: readonly string[], options: OpensslOptions): ReturnType<typeof readExtensions> {
  const config = parseOpensslConfiguration(lines);
  const [option, setting, purpose] = options.has('x509')
    ? ['extensions', 'x509_extensions', 'x509 extension']
    : ['reqexts', 'req_extensions', 'request extension'];
  const section = options.value(option) ?? getSetting(config, options.value('section') ?? 'req', setting);
  // Without -config, the sections of the system's openssl.cnf apply, which add no names.
  return readExtensions(config, options.has('config') ? section : undefined, purpose, options.values('addext'));
}

const reqValued =
  'in out key keyout newkey subj config days addext inform outform section extensions reqexts set_serial passin nameopt pkeyopt CA CAkey copy_extensions sigopt';
const reqFlags =
  'new x509 nodes noenc text noout subject pubkey verify modulus batch utf8 sha256 sha384 sha512 sha1 verbose multivalue-rdn help';

export function* req(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(call, reqValued, reqFlags);
  const makes = options.has('new') || options.has('newkey') || options.has('x509');
  if (!makes) {
    yield* showRequest(call, options, yield* readOpensslInput(call, options.value('in'), 'certificate request'));
    return;
  }

  const [algorithm = ''] = (options.value('newkey') ?? '').split(':');
  refuseUnsimulatedAlgorithm('req -newkey ', algorithm);
  // The new key is always an RSA key.
  if (algorithm.toLowerCase() === 'ec') throw new UnsimulatedOptionError('req -newkey ec');

  const config = yield* fileLines(call, options.value('config'));
  const given = options.value('key');
  const keyPath = given ?? options.value('keyout') ?? 'privkey.pem';
  const privateKey =
    given === undefined
      ? generateRsaKeyForPath(keyPath + (options.value('subj') ?? ''))
      : yield* readOpensslInput(call, given, 'private key');
  if (given === undefined) {
    call.err.push(`${'.'.repeat(12)}+${'.'.repeat(8)}+++++\n-----\n`);
    yield* writeOpensslOutput(call, keyPath, privateKey, true);
  }

  const keys = loadSigningKeyPair(privateKey, keyPath);
  const subject = yield* resolveSubject(call, options, config);
  const requested = readRequestedExtensions(config, options);
  if (!options.has('x509')) {
    yield* writeOpensslOutput(
      call,
      options.value('out'),
      toOutputFormat(createCertificateRequest(subject, keys, requested), options),
    );
    return;
  }

  const serial = options.value('set_serial');
  const certificate = issueCertificate({
    ...requested,
    isCA: !options.values('addext').some((line) => /CA:false/i.test(line)),
    subject,
    issuer: subject,
    serial: serial === undefined ? serialFor(call, keyPath) : BigInt(serial),
    ...validity(call, options),
    publicKey: keys.publicKey,
    signKey: privateKey,
  });
  yield* writeOpensslOutput(call, options.value('out'), certificate);
}

function* showRequest(call: CommandCall, options: OpensslOptions, text: string): ShellProgram<void> {
  const read = readRequest(text, options.value('in') ?? '<stdin>');
  if (options.has('verify')) {
    parseCertificateRequest(text);
    call.err.push('Certificate request self-signature verify OK\n');
  }
  let out = options.has('text') ? formatCsrText(read) : '';
  if (options.has('subject')) out += `subject=${formatOpensslName(read.subject, options.value('nameopt'))}\n`;
  if (options.has('pubkey')) out += read.publicKey;
  if (!options.has('noout')) out += toOutputFormat(text.slice(text.indexOf('-----BEGIN')), options);
  yield* writeOpensslOutput(call, options.value('out'), out);
}

const x509Valued =
  'in out CA CAkey CAserial days extfile extensions set_serial checkend inform outform ext nameopt dateopt signkey key passin copy_extensions subj sigopt certopt';
const x509Flags =
  'req noout text subject issuer dates startdate enddate serial fingerprint sha256 sha1 sha384 sha512 md5 pubkey modulus hash purpose email CAcreateserial new help';

/** Returns the formatters of the certificate fields that x509 can print, by option name. */
function createFieldFormatters(
  call: CommandCall,
  options: OpensslOptions,
  read: OpensslCertificate,
): Record<string, () => string> {
  const style = options.value('nameopt');
  const iso = options.value('dateopt') === 'iso_8601';
  const at = (date: string): string => (iso ? `${date.slice(0, 10)} ${date.slice(11, 19)}Z` : formatOpensslDate(date));
  const digest = ['sha256', 'sha384', 'sha512', 'md5'].find((name) => options.has(name)) ?? 'sha1';
  return {
    text: () => formatCertificateText(read),
    subject: () => `subject=${formatOpensslName(read.subject, style)}\n`,
    issuer: () => `issuer=${formatOpensslName(read.issuer as OpensslSubject, style)}\n`,
    dates: () => `notBefore=${at(read.notBefore)}\nnotAfter=${at(read.notAfter)}\n`,
    startdate: () => `notBefore=${at(read.notBefore)}\n`,
    enddate: () => `notAfter=${at(read.notAfter)}\n`,
    serial: () =>
      `serial=${read.serial
        .toString('hex')
        .replace(/^00(?=..)/, '')
        .toUpperCase()}\n`,
    fingerprint: () =>
      `${digest} Fingerprint=${formatColonHex(Buffer.from(computeHexDigest(digest, read.bytes), 'hex'))}\n`.replace(
        /^sha1 /,
        'SHA1 ',
      ),
    hash: () => `${computeHexDigest('sha1', Buffer.from(formatOpensslName(read.subject))).slice(0, 8)}\n`,
    pubkey: () => read.publicKey,
    modulus: () => `Modulus=${modulusOf(createPublicKey(read.publicKey)).toString('hex').toUpperCase()}\n`,
    ext: () => {
      const lines = formatExtensionLines(read, '', options.value('ext')?.split(','));
      if (lines.length === 0) call.err.push('No extensions in certificate\n');
      return lines.map((line) => `${line}\n`).join('');
    },
  };
}

export function* x509(call: CommandCall): ShellProgram<number> {
  const options = parseOpensslOptions(call, x509Valued, x509Flags);
  if (options.has('req')) {
    yield* signRequest(call, options);
    return 0;
  }

  const path = options.value('in') ?? '<stdin>';
  const text = yield* readOpensslInput(call, options.value('in'), 'certificate');
  const read = readCertificate(text, path);
  let status = 0;
  const fields: Readonly<Record<string, () => string>> = {
    ...createFieldFormatters(call, options, read),
    checkend: () => {
      status = Number(Date.parse(read.notAfter) < call.shell.machine.now() + Number(options.value('checkend')) * 1000);
      return `Certificate will ${status === 1 ? '' : 'not '}expire\n`;
    },
  };

  // Fields are printed in the order of their options.
  const requested = call.args.slice(1).map((arg) => arg.replace(/^--?/, ''));
  const out = Object.keys(fields)
    .sort((a, b) => requested.indexOf(a) - requested.indexOf(b))
    .filter((name) => options.has(name))
    .map((name) => fields[name]?.())
    .join('');
  yield* writeOpensslOutput(
    call,
    options.value('out'),
    out +
      (options.has('noout')
        ? ''
        : toOutputFormat(
            text.slice(text.indexOf('-----BEGIN CERT')).replace(/(-----END CERTIFICATE-----\n?)[\s\S]*$/, '$1'),
            options,
          )),
  );

  return status;
}

function* signRequest(call: CommandCall, options: OpensslOptions): ShellProgram<void> {
  const what = 'certificate request input';
  const text = yield* readOpensslInput(call, options.value('in'), what);
  const read = readRequest(text, options.value('in') ?? '<stdin>', what);
  const request = parseCertificateRequest(text);
  call.err.push(`Certificate request self-signature ok\nsubject=${formatOpensslName(read.subject)}\n`);
  const authority = options.value('CA');
  const own = options.value('signkey') ?? options.value('key');
  const keyPath = authority === undefined ? own : (options.value('CAkey') ?? authority);
  if (keyPath === undefined)
    throw new OpensslError('We need a private key to sign with, use -key or -CAkey or -CA with private key');

  const signer =
    authority === undefined
      ? undefined
      : readCertificate(yield* readOpensslInput(call, authority, 'CA certificate'), authority, 'CA certificate');
  const signKey = yield* readOpensslInput(call, keyPath, 'CA private key');
  const { publicKey } = loadSigningKeyPair(signKey, keyPath, 'CA private key');
  if (signer && signer.publicKey.trim() !== publicKey.trim())
    throw new OpensslError(
      'CA certificate and CA private key do not match\n@:error:05800074:x509 certificate routines:X509_check_private_key:key values mismatch:../crypto/x509/x509_cmp.c:403:',
    );
  const issuer = signer?.subject ?? read.subject;
  const config = parseOpensslConfiguration(yield* fileLines(call, options.value('extfile')));
  const section = options.value('extensions') ?? getSetting(config, 'default', 'extensions') ?? 'default';
  const requested = readExtensions(config, options.has('extfile') ? section : undefined, 'extension');
  const copied = /^copy/.test(options.value('copy_extensions') ?? '') ? request : { dnsNames: [], ips: [] };
  const given = options.value('set_serial');
  const serial = given === undefined ? serialFor(call, text) : BigInt(given);
  if (authority !== undefined && given === undefined)
    yield* writeOpensslOutput(
      call,
      options.value('CAserial') ?? `${authority.replace(/\.\w+$/, '')}.srl`,
      `${serial.toString(16).toUpperCase()}\n`,
    );
  const certificate = issueCertificate({
    ...requested,
    // An extension in the file replaces the same extension in the request.
    ...(requested.dnsNames.length + requested.ips.length > 0 ? {} : { dnsNames: copied.dnsNames, ips: copied.ips }),
    subject: read.subject,
    issuer,
    serial,
    ...validity(call, options),
    publicKey: request.publicKey,
    signKey,
  });
  yield* writeOpensslOutput(call, options.value('out'), certificate);
  if (options.has('text')) yield* write(call.out, formatCertificateText(readCertificate(certificate, '')));
}

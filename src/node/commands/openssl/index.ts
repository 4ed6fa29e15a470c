// The subset of openssl that CKA candidates use: keys, requests, certificates, verification and inspecting servers.

import { X509Certificate } from 'node:crypto';
import { getOwn } from '#lib/json.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import {
  type CommandCall,
  fromBytes,
  readAll,
  reportUnsimulated,
  type ShellCommand,
  type ShellProgram,
  toBytes,
  UnsimulatedOptionError,
  write,
} from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import { parseOpensslOptions, readOpensslInput, writeOpensslOutput } from './common.ts';
import { formatOpensslError, OpensslError } from './errors.ts';
import { req, x509 } from './issuing.ts';
import { dgst, ecparam, genpkey, genrsa, runKeyCommand } from './keys.ts';
import { formatOpensslName } from './names.ts';
import { passwd } from './passwords.ts';
import { sClient } from './sClient.ts';
import { readCertificate } from './x509Text.ts';

function loadCaFile(call: CommandCall, path: string | undefined): string[] {
  if (path === undefined) return [];
  const found = mapFileError(
    () => splitPemCertificates(call.shell.readFile(path)),
    (error) =>
      new OpensslError(
        `Error loading file ${path}\n@:error:80000002:system library:BIO_new_file:${error.message}:../crypto/bio/bss_file.c:67:calling fopen(${path}, r)\n@:error:10000080:BIO routines:BIO_new_file:no such file:../crypto/bio/bss_file.c:75:\n@:error:05880002:x509 certificate routines:X509_load_cert_crl_file_ex:system lib:../crypto/x509/by_file.c:229:`,
      ),
  );
  if (found.length > 0) return found;
  throw new OpensslError(
    `Error loading file ${path}\n@:error:05800088:x509 certificate routines:X509_load_cert_crl_file_ex:no certificate or crl found:../crypto/x509/by_file.c:252:`,
  );
}

/** Follows the chain until it reaches a trusted signer. */
function* verify(call: CommandCall): ShellProgram<number> {
  const options = parseOpensslOptions(
    call,
    'CAfile CApath untrusted',
    'partial_chain verbose no-CAfile no-CApath help',
  );
  const trusted = loadCaFile(call, options.value('CAfile'));
  const others = options.has('untrusted')
    ? splitPemCertificates(yield* readOpensslInput(call, options.value('untrusted'), 'certificate'))
    : [];
  let status = 0;
  for (const path of options.words.length > 0 ? options.words : ['-']) {
    const text = yield* readOpensslInput(call, path, 'certificate file');
    let at = readCertificate(text, path, 'certificate file');
    let problem: string | undefined;
    for (let depth = 0; problem === undefined; depth += 1) {
      const certificate = new X509Certificate(
        `-----BEGIN CERTIFICATE-----\n${at.bytes.toString('base64')}\n-----END CERTIFICATE-----\n`,
      );
      const now = call.shell.machine.now();
      const isSigner = (pem: string): boolean =>
        certificate.verify(new X509Certificate(pem).publicKey) &&
        formatOpensslName(readCertificate(pem, '').subject) === formatOpensslName(at.issuer as typeof at.subject);
      const anchor = trusted.find(isSigner);
      const next = anchor ?? others.find(isSigner);
      const formatVerifyError = (number: number, what: string): string =>
        `${formatOpensslName(at.subject)}\nerror ${number} at ${depth} depth lookup: ${what}\nerror ${path === '-' ? 'stdin' : path}: verification failed\n`;
      if (Date.parse(at.notAfter) < now) problem = formatVerifyError(10, 'certificate has expired');
      else if (Date.parse(at.notBefore) > now) problem = formatVerifyError(9, 'certificate is not yet valid');
      else if (anchor) break;
      else if (!next || depth > 9)
        problem =
          formatOpensslName(at.subject) === formatOpensslName(at.issuer as typeof at.subject)
            ? formatVerifyError(18, 'self-signed certificate')
            : formatVerifyError(20, 'unable to get local issuer certificate');
      else at = readCertificate(next, '');
    }
    if (problem === undefined) yield* write(call.out, `${path === '-' ? 'stdin' : path}: OK\n`);
    else {
      call.err.push(problem);
      status = 2;
    }
  }
  return status;
}

function* rand(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(call, 'out rand writerand', 'hex base64 help');
  const count = Number(options.words[0]);
  if (!Number.isInteger(count) || count < 1)
    throw new OpensslError(
      `${options.words[0] === undefined ? '' : `rand: Can't parse "${options.words[0]}" as a number\n`}rand: Use -help for summary.`,
    );

  const source = call.shell.open('/dev/urandom');
  const parts: Uint8Array[] = [];
  for (let length = 0; length < count; length += (parts.at(-1) as Uint8Array).length)
    parts.push(toBytes((yield* source.read()) as string));

  const bytes = Buffer.concat(parts).subarray(0, count);
  yield* writeOpensslOutput(
    call,
    options.value('out'),
    options.has('hex')
      ? `${bytes.toString('hex')}\n`
      : options.has('base64')
        ? `${bytes
            .toString('base64')
            .match(/.{1,64}/g)
            ?.join('\n')}\n`
        : fromBytes(bytes),
  );
}

function* base64(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(call, 'in out', 'd e A a base64 help');
  const text = options.has('in')
    ? yield* readOpensslInput(call, options.value('in'), 'data')
    : yield* readAll(call.input);
  const encoded = Buffer.from(toBytes(text)).toString('base64');
  yield* writeOpensslOutput(
    call,
    options.value('out'),
    options.has('d')
      ? fromBytes(Buffer.from(text, 'base64'))
      : options.has('A')
        ? encoded
        : `${encoded.match(/.{1,64}/g)?.join('\n') ?? ''}\n`,
  );
}

function* version(call: CommandCall): ShellProgram<void> {
  yield* write(call.out, 'OpenSSL 3.0.13 30 Jan 2024 (Library: OpenSSL 3.0.13 30 Jan 2024)\n');
}

const commands: Readonly<Record<string, (call: CommandCall) => ShellProgram<unknown>>> = {
  base64,
  dgst,
  ec: runKeyCommand,
  ecparam,
  enc: base64,
  genpkey,
  genrsa,
  md5: dgst,
  passwd,
  pkey: runKeyCommand,
  rand,
  req,
  rsa: runKeyCommand,
  s_client: sClient,
  sha1: dgst,
  sha256: dgst,
  sha512: dgst,
  verify,
  version,
  x509,
};

const otherRealCommands = `asn1parse ca ciphers cmp cms crl crl2pkcs7 dhparam dsa dsaparam engine errstr fipsinstall
  gendsa help info kdf list mac nseq ocsp pkcs12 pkcs7 pkcs8 pkeyparam pkeyutl prime rehash rsautl s_server s_time sess_id
  sha224 sha384 smime speed spkac srp storeutl ts aes-128-cbc aes-192-cbc aes-256-cbc des3`;

export const openssl: ShellCommand = function* (call) {
  const [name = ''] = call.args;
  const command = getOwn(commands, name);
  if (!command && otherRealCommands.split(/\s+/).includes(name)) return reportUnsimulated(call, name);
  if (!command) {
    call.err.push(
      name === ''
        ? 'help:\n\nStandard commands\nbase64            dgst              ec                ecparam           enc\ngenpkey           genrsa            pkey              rand              req\nrsa               s_client          verify            version           x509\n\n'
        : `Invalid command '${name}'; type "help" for a list.\n`,
    );
    return Number(name !== '');
  }
  try {
    const status = yield* command(call);
    return typeof status === 'number' ? status : 0;
  } catch (error) {
    if (error instanceof UnsimulatedOptionError) return reportUnsimulated(call, error.option);
    if (
      error instanceof TypeError ||
      error instanceof RangeError ||
      !(error instanceof Error) ||
      !(error instanceof OpensslError || /^(?:x509|asn1)/.test(error.message))
    )
      throw error;
    call.err.push(formatOpensslError(call, error));
    return 1;
  }
};

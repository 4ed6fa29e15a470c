// easyrsa, OpenVPN's CA script: creates a PKI directory, its CA, and server and client certificates without passphrases.
import { createHash } from 'node:crypto';
import { getOwn } from '#lib/json.ts';
import { issueCertificate, type KeyUsage } from '#lib/pki/x509.ts';
import {
  type CommandCall,
  FileError,
  readLine,
  type ShellCommand,
  type ShellProgram,
  tryReadFile,
} from '#linux/shell/index.ts';
import { generateRsaKeyForPath, loadSigningKeyPair } from './openssl/common.ts';
import { formatOpensslError, OpensslError } from './openssl/errors.ts';
import { readExtensions } from './openssl/extensions.ts';
import { formatOpensslDate, readCertificate } from './openssl/x509Text.ts';

class EasyRsaError extends Error {}

interface EasyRsaRun {
  call: CommandCall;
  /** The absolute path of the PKI directory. */
  pki: string;
  options: ReadonlyMap<string, string>;
  operands: readonly string[];
}

const dayMs = 86_400_000;

function initPki({ call, pki }: EasyRsaRun): void {
  const { files } = call.shell.machine;
  for (const directory of [pki, `${pki}/private`, `${pki}/reqs`])
    if (!files.stat(directory)) files.makeDirectory(directory);
  call.out.push(`\ninit-pki complete; you may now create a CA or requests.\nYour newly created PKI dir is: ${pki}\n\n`);
}

/** Writes a new key, and returns the fields that all certificates have. */
function prepareCertificate({ call, pki, options, operands }: EasyRsaRun, name: string, CN: string) {
  const { machine } = call.shell;
  const days = Number(options.get('days') ?? 3650);
  if (!(Number.isInteger(days) && days > 0 && days < 1e6))
    throw new EasyRsaError(`Invalid value for --days: ${options.get('days')}`);
  if (!operands.includes('nopass'))
    throw new EasyRsaError('Encrypted keys are not simulated by cka-lab. Add the argument nopass.');

  const path = `${pki}/private/${name}.key`;
  const keys = loadSigningKeyPair(generateRsaKeyForPath(path), path);
  machine.files.write(path, keys.privateKey);
  machine.files.chmod(path, 0o600);

  const notBefore = Math.floor(machine.now() / 1000) * 1000;
  const serial = BigInt(`0x${createHash('md5').update(`${path}${notBefore}`).digest('hex')}`);
  return {
    subject: { CN },
    serial,
    notBefore,
    notAfter: notBefore + days * dayMs,
    publicKey: keys.publicKey,
    signKey: keys.privateKey,
  };
}

function* buildCa(run: EasyRsaRun): ShellProgram<void> {
  const { call, pki, options } = run;
  const { files } = call.shell.machine;
  if (files.stat(`${pki}/ca.crt`))
    throw new EasyRsaError(
      'Unable to create a CA as you already seem to have one set up.\nIf you intended to start a new CA, run init-pki first.',
    );

  let name = options.get('req-cn') ?? 'Easy-RSA CA';
  if (!options.has('batch')) {
    call.out.push(`Common Name (eg: your user, host, or server name) [${name}]:`);
    name = (yield* readLine(call.input))?.line.trim() || name;
  }

  const fields = prepareCertificate(run, 'ca', name);
  files.write(`${pki}/ca.crt`, issueCertificate({ ...fields, issuer: fields.subject, isCA: true }));
  if (!files.stat(`${pki}/issued`)) files.makeDirectory(`${pki}/issued`);
  if (!options.has('batch'))
    call.out.push(
      `\nCA creation complete and you may now import and sign cert requests.\nYour new CA certificate file for publishing is at:\n${pki}/ca.crt\n\n`,
    );
}

function buildFull(run: EasyRsaRun, usage: KeyUsage): void {
  const {
    call,
    pki,
    options,
    operands: [name],
  } = run;
  const { files } = call.shell.machine;
  if (name === undefined)
    throw new EasyRsaError(
      "Error: didn't find a file base name as the first argument.\nRun easyrsa without commands for usage and commands.",
    );

  const [ca, caKey] = [`${pki}/ca.crt`, `${pki}/private/ca.key`].map((path) => tryReadFile(files, path));
  if (ca === undefined || caKey === undefined)
    throw new EasyRsaError(
      'Missing expected CA file: ca.crt (perhaps you need to run build-ca?)\nRun without commands for usage and command help.',
    );

  const path = `${pki}/issued/${name}.crt`;
  if (files.stat(path))
    throw new EasyRsaError(
      `Certificate file already exists. Aborting build to avoid overwriting this file.\nMatching file found at: ${path}`,
    );

  const names = readExtensions(new Map(), undefined, 'extension', [
    `subjectAltName=${options.get('subject-alt-name') ?? ''}`,
  ]);
  const signer = {
    issuer: readCertificate(ca, 'ca.crt').subject,
    signKey: loadSigningKeyPair(caKey, 'ca.key').privateKey,
  };
  const fields = prepareCertificate(run, name, name);
  files.write(
    path,
    issueCertificate({ ...fields, ...names, ...signer, usages: ['digital signature', 'key encipherment', usage] }),
  );

  const until = formatOpensslDate(new Date(fields.notAfter).toISOString().replace('.000', ''));
  call.err.push(
    `Signature ok\nThe Subject's Distinguished Name is as follows\ncommonName            :ASN.1 12:'${name}'\nCertificate is to be certified until ${until} (${(fields.notAfter - fields.notBefore) / dayMs} days)\n\nWrite out database with 1 new entries\nDatabase updated\n`,
  );
}

const builders: Readonly<Record<string, KeyUsage>> = {
  'build-server-full': 'server auth',
  'build-client-full': 'client auth',
};

function* runEasyRsa(call: CommandCall): ShellProgram<void> {
  const count = [...call.args, ''].findIndex((arg) => !arg.startsWith('--'));
  const options = new Map(
    call.args.slice(0, count).map((arg) => [arg.slice(2).replace(/=.*/s, ''), /=(.*)/s.exec(arg)?.[1] ?? '']),
  );
  const [command = '', ...operands] = call.args.slice(count);
  const run = { call, pki: call.shell.resolve(options.get('pki-dir') ?? 'pki'), options, operands };
  const usage = getOwn(builders, command);
  if (command === 'init-pki') return initPki(run);
  if (command !== 'build-ca' && !usage)
    throw new EasyRsaError(
      `Unknown command '${command}'. The simulated commands are init-pki, build-ca, ${Object.keys(builders).join(' and ')}.`,
    );

  if (!call.shell.machine.files.stat(`${run.pki}/private`))
    throw new EasyRsaError(
      `EASYRSA_PKI does not exist (perhaps you need to run init-pki)?\nExpected to find the EASYRSA_PKI at: ${run.pki}\nRun easyrsa without commands for usage and command help.`,
    );

  return usage ? buildFull(run, usage) : yield* buildCa(run);
}

export const easyrsa: ShellCommand = function* (call) {
  try {
    yield* runEasyRsa(call);
    return 0;
  } catch (error) {
    if (error instanceof OpensslError) call.err.push(formatOpensslError(call, error));
    else if (error instanceof EasyRsaError || error instanceof FileError)
      call.err.push(`\nEasy-RSA error:\n\n${error.message}\n`);
    else throw error;
    return 1;
  }
};

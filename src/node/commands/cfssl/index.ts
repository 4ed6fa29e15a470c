// cfssl and cfssljson, CloudFlare's PKI tools: generate keys, certificate requests and certificates from JSON files.
import { createHash } from 'node:crypto';
import { getOwn, type Json } from '#lib/json.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import {
  createCertificateRequest,
  ecKeyPair,
  issueCertificate,
  type KeyPair,
  parseCertificate,
  parseCertificateRequest,
} from '#lib/pki/x509.ts';
import { type CommandCall, FileError, type ShellCommand, type ShellProgram, write } from '#linux/shell/index.ts';
import { loadSigningKeyPair } from '../openssl/common.ts';
import { OpensslError } from '../openssl/errors.ts';
import type { OpensslSubject } from '../openssl/names.ts';
import { readCertificate, readRequest } from '../openssl/x509Text.ts';
import {
  type CfsslArguments,
  CfsslError,
  defaultSigning,
  parseExpiry,
  parseGoFlags,
  parseJsonObject,
  parseRequestJson,
  readInput,
  type SigningProfile,
  selectProfile,
  splitHosts,
  subjectOfRequest,
} from './input.ts';

/** Returns the text to print. */
type Subcommand = (call: CommandCall, given: CfsslArguments) => ShellProgram<string>;

interface Signer {
  issuer: OpensslSubject;
  signKey: string;
}

/** cfssl backdates certificates to allow for clock skew. */
const backdateMs = 300_000;

function log({ err, shell }: CommandCall, text: string, level = 'INFO'): void {
  const time = new Date(shell.machine.now()).toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ');
  err.push(`${time} [${level}] ${text}\n`);
}

const deriveBytes = ({ shell }: CommandCall, text: string): Buffer =>
  createHash('sha256').update(`${shell.machine.hostname} ${shell.machine.now()} ${text}`).digest();

function generateRequest(call: CommandCall, request: Json): { keys: KeyPair; csr: string } {
  const { algo = 'ecdsa', size = 256 } = request.key ?? {};
  log(call, 'generate received request');
  log(call, 'received CSR');
  log(call, `generating key: ${algo}-${size}`);
  if (algo !== 'rsa' && algo !== 'ecdsa') throw new CfsslError('{"code":2400,"message":"invalid algorithm"}');
  if (algo === 'rsa' && !(size >= 2048)) throw new CfsslError('{"code":2400,"message":"RSA key is too weak"}');

  const seed = deriveBytes(call, JSON.stringify(request));
  const keys = algo === 'rsa' ? rsaKeyPairAt(seed.readUInt32BE() % keyCount) : ecKeyPair(seed);
  const csr = createCertificateRequest(subjectOfRequest(request), keys, splitHosts(request.hosts));
  log(call, 'encoded CSR');
  return { keys, csr };
}

/** `hostnames` is the value of -hostname, which replaces the names in the request. */
function signRequest(
  call: CommandCall,
  csr: string,
  signer: Signer,
  profile: SigningProfile,
  hostnames?: string,
): string {
  const { subject } = readRequest(csr, '-');
  const { publicKey, dnsNames, ips } = parseCertificateRequest(csr);
  const serial = BigInt(`0x${deriveBytes(call, csr).subarray(0, 20).toString('hex')}`) >> 1n;
  const notBefore = Math.round(call.shell.machine.now() / 60_000) * 60_000 - backdateMs;
  const names = hostnames ? splitHosts(hostnames.split(',')) : { dnsNames, ips };
  log(call, `signed certificate with serial number ${serial}`);

  const { usages, isCA, expiry } = profile;
  return issueCertificate({
    ...signer,
    ...names,
    subject,
    serial,
    notBefore,
    notAfter: notBefore + expiry,
    usages,
    isCA,
    publicKey,
  });
}

function* signWithCa(call: CommandCall, { flags }: CfsslArguments, csr: string): ShellProgram<string> {
  const ca = readCertificate(yield* readInput(call, flags.get('ca')), 'ca');
  const keys = loadSigningKeyPair(yield* readInput(call, flags.get('ca-key')), 'ca-key');
  if (ca.publicKey.trim() !== keys.publicKey.trim())
    throw new CfsslError('{"code":1000,"message":"x509: provided PrivateKey doesn\'t match parent\'s PublicKey"}');
  const config = flags.has('config')
    ? parseJsonObject(
        yield* readInput(call, flags.get('config')),
        (cause) => `Failed to load config file: {"code":5200,"message":"failed to unmarshal configuration: ${cause}"}`,
      )
    : {};
  const signer = { issuer: ca.subject, signKey: keys.privateKey };
  return signRequest(call, csr, signer, selectProfile(config, flags.get('profile')), flags.get('hostname'));
}

function requireCa({ flags }: CfsslArguments): void {
  if (!flags.has('ca')) throw new CfsslError('need a CA certificate (provide one with -ca)');
  if (!flags.has('ca-key')) throw new CfsslError('need a CA key (provide one with -ca-key)');
}

function createCa(call: CommandCall, request: Json): string {
  const { keys, csr } = generateRequest(call, request);
  const expiry = parseExpiry(request.ca?.expiry ?? '43800h');
  const signer = { issuer: subjectOfRequest(request), signKey: keys.privateKey };
  const cert = signRequest(call, csr, signer, { usages: [], expiry, isCA: true });
  return JSON.stringify({ cert, csr, key: keys.privateKey });
}

const exampleRequest = {
  CN: 'example.net',
  hosts: ['example.net', 'www.example.net'],
  key: { algo: 'ecdsa', size: 256 },
  names: [{ C: 'US', ST: 'CA', L: 'San Francisco' }],
};
const exampleProfile = (usage: string) => ({
  expiry: defaultSigning.expiry,
  usages: ['signing', 'key encipherment', usage],
});
const defaults: Readonly<Record<string, object>> = {
  config: {
    signing: {
      default: { expiry: '168h' },
      profiles: { www: exampleProfile('server auth'), client: exampleProfile('client auth') },
    },
  },
  csr: exampleRequest,
};

const subcommands: Readonly<Record<string, Subcommand>> = {
  *genkey(call, { flags, operands }) {
    const request = parseRequestJson(yield* readInput(call, operands[0]));
    if (flags.has('initca')) return createCa(call, request);
    const { keys, csr } = generateRequest(call, request);
    return JSON.stringify({ csr, key: keys.privateKey });
  },
  *gencert(call, given) {
    const request = parseRequestJson(yield* readInput(call, given.operands[0]));
    if (given.flags.has('initca')) {
      log(call, 'generating a new CA key and certificate from CSR');
      return createCa(call, request);
    }
    requireCa(given);
    const { keys, csr } = generateRequest(call, request);
    return JSON.stringify({ cert: yield* signWithCa(call, given, csr), csr, key: keys.privateKey });
  },
  *sign(call, given) {
    const csr = yield* readInput(call, given.flags.get('csr') ?? given.operands[0]);
    requireCa(given);
    return JSON.stringify({ cert: yield* signWithCa(call, given, csr), csr });
  },
  *certinfo(call, { flags }) {
    if (!flags.has('cert'))
      throw new CfsslError('Must specify certinfo target through -cert, -csr, -domain or -serial + -aki');
    const pem = yield* readInput(call, flags.get('cert'));
    const { subject, issuer, serial, notBefore, notAfter } = readCertificate(pem, 'cert');
    const { dnsNames, ips } = parseCertificate(pem);
    const describe = (name?: OpensslSubject) => ({
      common_name: name?.CN,
      organization: name?.O.join(',') || undefined,
      names: name?.parts.map(([, value]) => value),
    });
    const sans = [...dnsNames, ...ips];
    const summary = {
      subject: describe(subject),
      issuer: describe(issuer),
      serial_number: String(BigInt(`0x${serial.toString('hex')}`)),
      ...(sans.length > 0 ? { sans } : {}),
      not_before: notBefore,
      not_after: notAfter,
      pem,
    };
    return JSON.stringify(summary, null, 2);
  },
};

/** The output of the subcommands that read no input. */
function describeProgram(name: string, [type = '']: readonly string[]): string | undefined {
  if (name === 'version') return 'Version: 1.6.5\nRuntime: go1.22.0';
  if (name !== 'print-defaults') return undefined;
  if (type === 'list')
    return `Default configurations are available for:\n${Object.keys(defaults)
      .map((each) => `\t${each}`)
      .join('\n')}`;
  const found = getOwn(defaults, type);
  if (!found)
    throw new CfsslError(
      type === '' ? 'not enough arguments are supplied --- please refer to the usage' : 'Invalid configuration type.',
    );
  return `${JSON.stringify(found, null, 4)}\n`;
}

const defineProgram = (program: (call: CommandCall) => ShellProgram<void>): ShellCommand =>
  function* (call) {
    try {
      yield* program(call);
      return 0;
    } catch (error) {
      if (error instanceof OpensslError)
        call.err.push('{"code":1002,"message":"Failed to decode certificate or key"}\n');
      else if (error instanceof CfsslError) call.err.push(`${error.message}\n`);
      else throw error;
      return 1;
    }
  };

function* runCfssl(call: CommandCall, [name, ...args]: readonly string[]): ShellProgram<void> {
  const usage = `Usage:\nAvailable commands:\n${[...Object.keys(subcommands), 'print-defaults', 'version'].map((each) => `\t${each}`).join('\n')}`;
  if (name === undefined) throw new CfsslError(`No command is given.\n${usage}`);
  const given = parseGoFlags(args, 'ca ca-key cert config csr hostname loglevel profile', 'initca');
  const text =
    describeProgram(name, given.operands) ??
    (yield* getOwn(subcommands, name)?.(call, given) ?? failWith(`Command ${name} is not defined.\n${usage}`));
  yield* write(call.out, `${text}\n`);
}

function failWith(message: string): never {
  throw new CfsslError(message);
}

export const cfssl = defineProgram((call) => runCfssl(call, call.args));
export const cfsslCertinfo = defineProgram((call) => runCfssl(call, ['certinfo', ...call.args]));

const outputFiles = [
  ['cert', '.pem', 0o644],
  ['key', '-key.pem', 0o600],
  ['csr', '.csr', 0o644],
] as const;

export const cfssljson = defineProgram(function* (call) {
  const {
    flags,
    operands: [base = 'cert'],
  } = parseGoFlags(call.args, 'f', 'bare stdout');
  const input = parseJsonObject(
    yield* readInput(call, flags.get('f') ?? '-'),
    (cause) => `Failed to parse input: ${cause}`,
  );
  if (!flags.has('bare') && !input.success) throw new CfsslError('Request failed:');
  const { files } = call.shell.machine;
  for (const [key, suffix, mode] of outputFiles) {
    const text = (flags.has('bare') ? input : input.result)?.[key];
    if (typeof text !== 'string') continue;
    const path = call.shell.resolve(base + suffix);
    try {
      if (flags.has('stdout')) yield* write(call.out, `${text}\n`);
      else {
        files.write(path, text);
        files.chmod(path, mode);
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new CfsslError(`open ${base}${suffix}: ${error.message.toLowerCase()}`);
    }
  }
});

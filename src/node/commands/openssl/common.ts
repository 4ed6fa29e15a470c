// Helpers shared by the openssl commands: option parsing, keys, input and output.
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { pem, readPem } from '#lib/pki/der.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import type { KeyPair } from '#lib/pki/x509.ts';
import { fnv32 } from '#lib/sim/index.ts';
import {
  type CommandCall,
  FileError,
  fromBytes,
  isRealOption,
  readAll,
  type ShellProgram,
  toBytes,
  UnsimulatedOptionError,
  write,
} from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import type { ToolOptions } from '#linux/shell/tools/options.ts';
import { cannotOpenError, cannotReadError, fopenError, OpensslError } from './errors.ts';

export type OpensslOptions = Omit<ToolOptions, 'all'>;

/** Some commands report an unknown option as an unknown cipher, others as an unknown digest. */
const unknownOptionMessages: Readonly<Record<string, string>> = Object.fromEntries([
  ...['req', 'dgst', 'x509'].map((name) => [name, 'Unknown option or message digest: ']),
  ...['rsa', 'genrsa', 'pkey', 'ec', 'genpkey', 'enc', 'base64'].map((name) => [name, 'Unknown cipher: ']),
]);

/** The commands that have such a message also take the name of a cipher or a digest as an option. */
const isAlgorithmOption = (command: string, name: string): boolean =>
  Object.hasOwn(unknownOptionMessages, command) &&
  /^((aes|aria|camellia)-?(128|192|256)(-(cbc|cfb|ctr|ecb|ofb))?|des3?|chacha20|md5|sha(1|224|256|384|512)|sha3-(224|256|384|512))$/.test(
    name,
  );

/** Parses single-dash options. `valued` lists those that take an argument, `flags` those that do not. */
export function parseOpensslOptions(call: CommandCall, valued: string, flags: string): OpensslOptions {
  const { args } = call;
  const [withWord, without] = [valued, flags].map((names) => new Set(names.split(' ')));
  const found: [string, string][] = [];
  const words: string[] = [];
  for (let i = 1; ; i += 1) {
    const arg = args[i];
    if (arg === undefined) break;
    const name = arg.replace(/^--?/, '');
    if (!arg.startsWith('-') || arg === '-') words.push(arg);
    else if (withWord?.has(name)) {
      const value = args[++i];
      if (value === undefined)
        throw new OpensslError(`${args[0]}: Option -${name} needs a value\n${args[0]}: Use -help for summary.`);
      found.push([name, value]);
    } else if (without?.has(name)) found.push([name, '']);
    else if (isRealOption(call, name, `openssl ${args[0]}`) || isAlgorithmOption(args[0] ?? '', name))
      throw new UnsimulatedOptionError(`${args[0]} -${name}`);
    else
      throw new OpensslError(
        `${args[0]}: ${unknownOptionMessages[args[0] as string] ?? 'Unknown option: -'}${name}\n${args[0]}: Use -help for summary.`,
      );
  }
  return {
    words,
    has: (name) => found.some(([one]) => one === name),
    value: (name) => found.findLast(([one]) => one === name)?.[1],
    values: (name) => found.filter(([one]) => one === name).map(([, value]) => value),
  };
}

export function* writeOpensslOutput(
  call: CommandCall,
  path: string | undefined,
  text: string,
  isSecret = false,
): ShellProgram<void> {
  if (path === undefined) {
    yield* write(call.out, text);
    return;
  }
  const whole = call.shell.resolve(path);
  try {
    call.shell.machine.files.write(whole, text);
    if (isSecret) call.shell.machine.files.chmod(whole, 0o600);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw fopenError(path, 'w', error.message);
  }
}

const labels: Readonly<Record<string, string>> = {
  certificate: 'CERTIFICATE',
  'certificate request': 'CERTIFICATE REQUEST',
  'private key': 'PRIVATE KEY',
  'public key': 'PUBLIC KEY',
};

/** Converts DER input to PEM. DER is recognized by a leading SEQUENCE with a two-byte length. */
function asPem(text: string, what: string): string {
  const [, label] = Object.entries(labels).findLast(([name]) => what.includes(name)) ?? [];
  return text.startsWith('0\udc82') && label ? pem(label, Buffer.from(toBytes(text))) : text;
}

/** Converts PEM to the format selected by -outform. */
export const toOutputFormat = (text: string, options: OpensslOptions): string =>
  /^der$/i.test(options.value('outform') ?? '') ? fromBytes(readPem(text, '[A-Z ]+') ?? Buffer.alloc(0)) : text;

/** Reads a file or stdin, converting DER to PEM. `what` names the expected content. */
export function* readOpensslInput(call: CommandCall, path: string | undefined, what: string): ShellProgram<string> {
  if (path === undefined || path === '-') return asPem(yield* readAll(call.input), what);
  return mapFileError(
    () => asPem(call.shell.readFile(path), what),
    (error) => cannotOpenError(what, path, error.message),
  );
}

const asPkcs8 = (pem: string): string => createPrivateKey(pem).export({ format: 'pem', type: 'pkcs8' }).toString();

/** Returns a new RSA key, chosen deterministically from the file path. */
export const generateRsaKeyForPath = (path: string): string => asPkcs8(rsaKeyPairAt(fnv32(path) % keyCount).privateKey);

export function loadSigningKeyPair(privateKey: string, path: string, what = 'private key'): KeyPair {
  try {
    const key = createPrivateKey(privateKey);
    if (!['rsa', 'ed25519', 'prime256v1'].includes(key.asymmetricKeyDetails?.namedCurve ?? key.asymmetricKeyType ?? ''))
      throw new OpensslError(`${path}: signing with this key type is not simulated; use an RSA, P-256 or Ed25519 key`);
    return { privateKey, publicKey: createPublicKey(key).export({ format: 'pem', type: 'spki' }).toString() };
  } catch (error) {
    if (error instanceof OpensslError) throw error;
    throw cannotReadError(what, path);
  }
}

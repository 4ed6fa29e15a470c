// ssh-keygen: generates Ed25519 and RSA keys in OpenSSH's format, and prints a key's public part or fingerprint.

import { createHash, createPrivateKey } from 'node:crypto';
import { readPem } from '#lib/pki/der.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import {
  type CommandCall,
  defineTool,
  FileError,
  readLine,
  type ShellCommand,
  type ShellProgram,
  type ToolOptions,
  tryReadFile,
} from '#linux/shell/index.ts';

const magic = 'openssh-key-v1\0';
/** The PKCS #8 encoding of an Ed25519 key, without the 32 bytes of the key. */
const ed25519Prefix = Buffer.from('302e020100300506032b657004220420', 'hex');

const uint32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
/** Encodes fields as SSH strings: each is preceded by its length. */
const encodeFields = (...fields: (Buffer | string)[]): Buffer =>
  Buffer.concat(fields.map((field) => Buffer.from(field)).flatMap((bytes) => [uint32(bytes.length), bytes]));

/** Returns the public key and the fields of the private key in SSH's wire format. */
function generateKey(type: string, seed: Buffer): { publicKey: Buffer; privateKey: Buffer } {
  if (type === 'ed25519') {
    const { x = '' } = createPrivateKey({
      key: Buffer.concat([ed25519Prefix, seed]),
      format: 'der',
      type: 'pkcs8',
    }).export({ format: 'jwk' });
    const point = Buffer.from(x, 'base64url');
    return {
      publicKey: encodeFields('ssh-ed25519', point),
      privateKey: encodeFields('ssh-ed25519', point, Buffer.concat([seed, point])),
    };
  }
  const { n, e, d, qi, p, q } = createPrivateKey(rsaKeyPairAt(seed.readUInt32BE() % keyCount).privateKey).export({
    format: 'jwk',
  });
  const integers = (...values: (string | undefined)[]): Buffer[] =>
    values
      .map((value = '') => Buffer.from(value, 'base64url'))
      .map((bytes) => (bytes.readInt8() < 0 ? Buffer.concat([Buffer.alloc(1), bytes]) : bytes));
  return {
    publicKey: encodeFields('ssh-rsa', ...integers(e, n)),
    privateKey: encodeFields('ssh-rsa', ...integers(n, e, d, qi, p, q)),
  };
}

function formatPrivateKey({ publicKey, privateKey }: ReturnType<typeof generateKey>, comment: string): string {
  const check = publicKey.subarray(-4);
  const body = Buffer.concat([check, check, privateKey, encodeFields(comment)]);
  const padding = Buffer.from([1, 2, 3, 4, 5, 6, 7].slice(0, (8 - (body.length % 8)) % 8));
  const bytes = Buffer.concat([
    Buffer.from(magic),
    encodeFields('none', 'none', ''),
    uint32(1),
    encodeFields(publicKey, Buffer.concat([body, padding])),
  ]);
  return `-----BEGIN OPENSSH PRIVATE KEY-----\n${bytes.toString('base64').replace(/.{1,70}/g, '$&\n')}-----END OPENSSH PRIVATE KEY-----\n`;
}

/** Returns the public key in a public key file or an unencrypted private key file. */
function parsePublicKey(text: string): Buffer | undefined {
  const encoded = /^ssh-(?:ed25519|rsa) (\S+)/.exec(text)?.[1];
  if (encoded) return Buffer.from(encoded, 'base64');
  const rest = readPem(text, 'OPENSSH PRIVATE KEY')?.subarray(magic.length + 24);
  return rest && rest.length > 4 ? rest.subarray(4, 4 + rest.readUInt32BE()) : undefined;
}

const typeOf = (key: Buffer): string => (key.includes('ssh-ed25519') ? 'ed25519' : 'rsa');
const bitsOf = (key: Buffer): number => (typeOf(key) === 'rsa' ? (key.length - 23) * 8 : 256);
const digestOf = (key: Buffer): Buffer => createHash('sha256').update(key).digest();
const formatFingerprint = (key: Buffer): string => `SHA256:${digestOf(key).toString('base64').replace(/=+$/, '')}`;
const formatPublicKey = (key: Buffer, comment: string): string =>
  `ssh-${typeOf(key)} ${key.toString('base64')} ${comment}`.trimEnd();

/** Draws the path of OpenSSH's "drunken bishop", who takes one diagonal step for every two bits of the fingerprint. */
function drawRandomArt(key: Buffer): string {
  const width = 17;
  const height = 9;
  const symbols = ' .o+=*BOX@%&#/^';
  const visits: number[] = Array(width * height).fill(0);
  let x = 8;
  let y = 4;
  for (const step of [...digestOf(key)].flatMap((byte) => [byte, byte >> 2, byte >> 4, byte >> 6])) {
    x = Math.max(0, Math.min(width - 1, x + (step & 1 ? 1 : -1)));
    y = Math.max(0, Math.min(height - 1, y + (step & 2 ? 1 : -1)));
    visits[y * width + x] = (visits[y * width + x] ?? 0) + 1;
  }

  const cells = visits.map((count) => symbols[Math.min(count, symbols.length - 1)]);
  cells[4 * width + 8] = 'S';
  cells[y * width + x] = 'E';

  const border = (title: string): string =>
    `+${`${'-'.repeat((width - title.length) >> 1)}${title}`.padEnd(width, '-')}+\n`;
  return (
    border(`[${typeOf(key).toUpperCase()} ${bitsOf(key)}]`) +
    cells.join('').replace(/.{17}/g, '|$&|\n') +
    border('[SHA256]')
  );
}

function* prompt({ out, input }: CommandCall, question: string): ShellProgram<string> {
  out.push(question);
  return (yield* readLine(input))?.line.trim() ?? '';
}

function* generate(call: CommandCall, options: ToolOptions): ShellProgram<number> {
  const { shell, out, err, env } = call;
  const { files, user, hostname } = shell.machine;
  const type = options.value('t') ?? 'rsa';
  const print = (text: string): void => void (options.has('q') || out.push(text));
  if (type !== 'rsa' && type !== 'ed25519') {
    err.push(`unknown key type ${type}\n`);
    return 255;
  }

  print(`Generating public/private ${type} key pair.\n`);
  const directory = `${env.HOME}/.ssh`;
  const path =
    options.value('f') ??
    ((yield* prompt(call, `Enter file in which to save the key (${directory}/id_${type}): `)) ||
      `${directory}/id_${type}`);
  const file = shell.resolve(path);
  if (files.stat(file) && !(yield* prompt(call, `${path} already exists.\nOverwrite (y/n)? `)).startsWith('y'))
    return 1;

  const passphrase =
    options.value('N') ??
    (yield* prompt(call, 'Enter passphrase (empty for no passphrase): ')) +
      (yield* prompt(call, 'Enter same passphrase again: '));
  if (passphrase !== '') err.push(formatLimitNotice('a passphrase', 'The key is saved without one.'));

  const comment = options.value('C') ?? `${user}@${hostname}`;
  const key = generateKey(type, digestOf(Buffer.from(`${hostname} ${file} ${shell.machine.now()}`)));
  try {
    if (file.startsWith(`${directory}/`) && !files.stat(directory)) {
      files.makeDirectory(directory);
      files.chmod(directory, 0o700);
      print(`Created directory '${directory}'.\n`);
    }
    files.write(file, formatPrivateKey(key, comment));
    files.chmod(file, 0o600);
    files.write(`${file}.pub`, `${formatPublicKey(key.publicKey, comment)}\n`);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    err.push(`Saving key "${path}" failed: ${error.message}\n`);
    return 1;
  }

  print(
    `Your identification has been saved in ${path}\nYour public key has been saved in ${path}.pub\nThe key fingerprint is:\n${formatFingerprint(key.publicKey)} ${comment}\nThe key's randomart image is:\n${drawRandomArt(key.publicKey)}`,
  );

  return 0;
}

/** -l prints the fingerprint of an existing key, and -y its public key. */
function inspect({ shell, out, err, env }: CommandCall, options: ToolOptions): number {
  const path = options.value('f') ?? `${env.HOME}/.ssh/id_rsa`;
  const read = (name: string): string | undefined => tryReadFile(shell.machine.files, shell.resolve(name));
  const text = read(path);
  const key = parsePublicKey(text ?? '');
  if (!key) {
    err.push(text === undefined ? `${path}: No such file or directory\n` : `${path} is not a public key file.\n`);
    return 255;
  }

  const comment = /^ssh-\S+ \S+ (.*)/.exec(read(`${path}.pub`) ?? text ?? '')?.[1] ?? '';
  out.push(
    `${options.has('y') ? formatPublicKey(key, comment) : `${bitsOf(key)} ${formatFingerprint(key)} ${comment || 'no comment'} (${typeOf(key).toUpperCase()})`}\n`,
  );

  return 0;
}

export const sshKeygen: ShellCommand = defineTool(
  ['t=', 'b=', 'f=', 'N=', 'C=', 'q', 'l', 'y'],
  function* (call, options) {
    return options.has('l') || options.has('y') ? inspect(call, options) : yield* generate(call, options);
  },
);

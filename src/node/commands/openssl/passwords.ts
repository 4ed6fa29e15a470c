// openssl passwd: hashes passwords for /etc/shadow and web servers with md5crypt or SHA-crypt.
import { createHash } from 'node:crypto';
import { fnv32 } from '#lib/sim/index.ts';
import {
  type CommandCall,
  readAll,
  readLine,
  type ShellProgram,
  splitIntoLines,
  toBytes,
  write,
} from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import { md5Crypt } from '../../containers/images/htpasswd.ts';
import { parseOpensslOptions } from './common.ts';
import { fopenError, OpensslError } from './errors.ts';

const letters = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** Encodes up to three bytes as `count` characters, least significant bits first. */
const encodeCryptBase64 = (bytes: readonly number[], count: number): string => {
  let value = bytes.reduce((sum, byte) => sum * 256 + byte, 0);
  let out = '';
  for (let i = 0; i < count; i += 1) {
    out += letters[value & 63];
    value >>= 6;
  }
  return out;
};

const hash = (algorithm: string, ...parts: readonly Uint8Array[]): Buffer =>
  parts.reduce((sum, part) => sum.update(part), createHash(algorithm)).digest();

/** Repeats a digest to the given length. */
const repeatToLength = (digest: Uint8Array, length: number): Buffer => Buffer.alloc(length, digest);

/** SHA-crypt: `$5$` uses SHA-256 and `$6$` uses SHA-512. */
function shaCrypt(password: Uint8Array, salt: string, kind: '5' | '6'): string {
  const algorithm = kind === '5' ? 'sha256' : 'sha512';
  const salted = Buffer.from(salt);
  const other = hash(algorithm, password, salted, password);
  const bits: Uint8Array[] = [];
  for (let rest = password.length; rest > 0; rest >>= 1) bits.push(rest & 1 ? other : password);

  let digest = hash(algorithm, password, salted, repeatToLength(other, password.length), ...bits);
  const p = repeatToLength(
    hash(algorithm, ...Array.from({ length: password.length }, () => password)),
    password.length,
  );
  const s = repeatToLength(
    hash(algorithm, ...Array.from({ length: 16 + digest.readUInt8(0) }, () => salted)),
    salted.length,
  );
  for (let i = 0; i < 5000; i += 1)
    digest = hash(
      algorithm,
      i & 1 ? p : digest,
      i % 3 ? s : Buffer.alloc(0),
      i % 7 ? p : Buffer.alloc(0),
      i & 1 ? digest : p,
    );

  const third = kind === '5' ? 10 : 21;
  let out = '';

  // Each group takes one byte from each third of the digest, in rotating order.
  for (let i = 0, places = [0, third, 2 * third]; i < third; i += 1) {
    out += encodeCryptBase64(
      places.map((place) => digest.readUInt8(place)),
      4,
    );
    const turn = kind === '5' ? 2 : 1;
    places = [...places.slice(turn), ...places.slice(0, turn)].map((place) => place + 1);
  }

  return `$${kind}$${salt}$${out}${kind === '5' ? encodeCryptBase64([digest.readUInt8(31), digest.readUInt8(30)], 3) : encodeCryptBase64([digest.readUInt8(63)], 2)}`;
}

/** Reads a password, with a confirmation prompt on a terminal. */
function* promptForPassword({ input, err }: CommandCall): ShellProgram<string> {
  if (input.terminal) err.push('Password: ');
  input.isSilent = true;

  const first = yield* readLine(input);
  if (input.terminal) err.push('\nVerifying - Password: ');

  const again = input.terminal ? yield* readLine(input) : first;
  input.isSilent = false;
  if (input.terminal) err.push('\n');
  if (first?.line !== again?.line) throw new OpensslError('Verify failure');

  return first?.line ?? '';
}

/** Reads passwords, one per line, from a file or stdin. */
function* readPasswords({ input, shell }: CommandCall, path: string | undefined): ShellProgram<string> {
  if (path === undefined) return yield* readAll(input);
  return mapFileError(
    () => shell.readFile(path),
    (error) => fopenError(path, 'r', error.message),
  );
}

export function* passwd(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(call, 'salt in', '1 5 6 apr1 stdin noverify quiet table reverse help');
  const salt =
    options.value('salt') ??
    Array.from(
      { length: options.has('5') || options.has('6') ? 16 : 8 },
      (_, i) => letters[fnv32(`${call.shell.nextRandom()} ${i}`) % 64],
    ).join('');
  const sources = [options.has('in'), options.has('stdin'), options.words.length > 0].filter(Boolean);
  if (sources.length > 1) throw new OpensslError('passwd: Use -help for summary.');
  const words = [...options.words];
  if (options.has('in') || options.has('stdin'))
    words.push(...splitIntoLines(yield* readPasswords(call, options.value('in'))));
  else if (words.length === 0) words.push(yield* promptForPassword(call));
  for (const word of words) {
    const password = Buffer.from(toBytes(word));
    const text =
      options.has('6') || options.has('5')
        ? shaCrypt(password, salt.slice(0, 16), options.has('6') ? '6' : '5')
        : md5Crypt(password, options.has('apr1') ? '$apr1$' : '$1$', salt.slice(0, 8));
    const isListed = options.has('table') && !options.has('quiet');
    const pair = options.has('reverse') ? [text, word] : [word, text];
    yield* write(call.out, `${(isListed ? pair : [text]).join('\t')}\n`);
  }
}

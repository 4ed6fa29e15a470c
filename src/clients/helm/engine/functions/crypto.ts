// Sprig's cryptographic functions: hashes, random strings, passwords and AES.

import { createCipheriv, createDecipheriv, createHash, createHmac, scryptSync } from 'node:crypto';
import { encodeBase64, hashSync } from 'bcryptjs';
import { fromBase64 } from '#lib/go/goBase64.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { checkTemplateIterations } from '#lib/go/goTemplateErrors.ts';
import { type GoFunction, GoInt } from '#lib/go/goValues.ts';
import { getOwn } from '#lib/json.ts';
import type { TemplateFunctionDeps } from '../templateFunctionDeps.ts';

const hash =
  (name: string) =>
  (text: string): string =>
    createHash(name).update(text).digest('hex');

function adler32(text: string): string {
  const [a, b] = Buffer.from(text).reduce<[number, number]>(
    ([low, high], byte) => [(low + byte) % 65_521, (high + low + byte) % 65_521],
    [1, 0],
  );
  return String(b * 65_536 + a);
}

const digits = '0123456789';
const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const ascii = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i)).join('');

/** The templates of the Master Password algorithm. Each letter selects one of the character classes below. */
const passwordTemplates: Readonly<Record<string, readonly string[]>> = {
  maximum: ['anoxxxxxxxxxxxxxxxxx', 'axxxxxxxxxxxxxxxxxno'],
  long: 'CvcvnoCvcvCvcv CvcvCvcvnoCvcv CvcvCvcvCvcvno CvccnoCvcvCvcv CvccCvcvnoCvcv CvccCvcvCvcvno CvcvnoCvccCvcv CvcvCvccnoCvcv CvcvCvccCvcvno CvcvnoCvcvCvcc CvcvCvcvnoCvcc CvcvCvcvCvccno CvccnoCvccCvcv CvccCvccnoCvcv CvccCvccCvcvno CvcvnoCvccCvcc CvcvCvccnoCvcc CvcvCvccCvccno CvccnoCvcvCvcc CvccCvcvnoCvcc CvccCvcvCvccno'.split(
    ' ',
  ),
  medium: ['CvcnoCvc', 'CvcCvcno'],
  short: ['Cvcn'],
  basic: ['aaanaaan', 'aannaaan', 'aaannaaa'],
  pin: ['nnnn'],
};
const vowels = 'AEIOU';
const consonants = 'BCDFGHJKLMNPQRSTVWXYZ';
const mixed = `${vowels}${vowels.toLowerCase()}${consonants}${consonants.toLowerCase()}`;
const characterClasses: Readonly<Record<string, string>> = {
  V: vowels,
  C: consonants,
  v: vowels.toLowerCase(),
  c: consonants.toLowerCase(),
  A: vowels + consonants,
  a: mixed,
  n: digits,
  o: "@&%?,=[]_:-+*$#!'^~;()/.",
  x: `${mixed}${digits}!@#$%^&*()`,
};

function derivePassword(counter: number, kind: string, password: string, user: string, site: string): string {
  const forms = getOwn(passwordTemplates, kind);
  if (!forms) return `cannot find password template ${kind}`;

  const sized = (text: string): Buffer => {
    const size = Buffer.alloc(4);
    size.writeUInt32BE(text.length);
    return Buffer.concat([Buffer.from('com.lyndir.masterpassword'), size, Buffer.from(text)]);
  };
  const key = scryptSync(password, sized(user), 64, { N: 32_768, r: 8, p: 2, maxmem: 128 * 1024 * 1024 });
  const count = Buffer.alloc(4);
  count.writeUInt32BE(counter);

  const seed = createHmac('sha256', key).update(sized(site)).update(count).digest();
  const form = forms[seed.readUInt8(0) % forms.length] as string;
  return [...form]
    .map((sign, i) => characterClasses[sign]?.[seed.readUInt8(i + 1) % (characterClasses[sign]?.length ?? 1)])
    .join('');
}

const cipherKey = (password: string): Buffer =>
  Buffer.concat([Buffer.from(password), Buffer.alloc(32)]).subarray(0, 32);

function decryptAes(password: string, text: string): string {
  if (text === '') return '';
  const bytes = fromBase64(text);
  const decipher = createDecipheriv('aes-256-cbc', cipherKey(password), bytes.subarray(0, 16));
  return Buffer.concat([decipher.update(bytes.subarray(16)), decipher.final()]).toString();
}

export function createCryptoFunctions({ random }: TemplateFunctionDeps): Readonly<Record<string, GoFunction>> {
  const number = (below: number): number => Buffer.from(random(6)).readUIntBE(0, 6) % below;
  const textOf = (alphabet: string) =>
    goFunction('int', (length) => {
      checkTemplateIterations(length);
      return Array.from({ length }, () => alphabet[number(alphabet.length)]).join('');
    });
  const bcryptHash = (password: string): string => {
    if (Buffer.byteLength(password) > 72)
      return 'failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes';
    return hashSync(password, `$2a$10$${encodeBase64(random(16), 16)}`);
  };
  return {
    adler32sum: goFunction('string', adler32),
    sha1sum: goFunction('string', hash('sha1')),
    sha256sum: goFunction('string', hash('sha256')),
    sha512sum: goFunction('string', hash('sha512')),
    bcrypt: goFunction('string', bcryptHash),
    htpasswd: goFunction('string string', (user, password) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${bcryptHash(password)}`,
    ),
    derivePassword: goFunction('uint32 string string string string', derivePassword),
    encryptAES: goFunction('string string', (password, text) => {
      const iv = random(16);
      const cipher = createCipheriv('aes-256-cbc', cipherKey(password), iv);
      return Buffer.concat([iv, cipher.update(text), cipher.final()]).toString('base64');
    }),
    decryptAES: goFunction('string string', decryptAes),
    randAlpha: textOf(letters),
    randAlphaNum: textOf(letters + digits),
    randAscii: textOf(ascii),
    randNumeric: textOf(digits),
    randBytes: goFunction('int', (length) => {
      checkTemplateIterations(length);
      return Buffer.from(random(length)).toString('base64');
    }),
    randInt: goFunction('int int', (from, to) => {
      if (to <= from) throw new Error('invalid argument to Intn');
      return new GoInt(from + number(to - from));
    }),
    shuffle: goFunction('string', (text) => {
      const rest = [...text];
      return [...text].map(() => rest.splice(number(rest.length), 1)[0]).join('');
    }),
    uuidv4: goFunction('', () => {
      const bytes = Buffer.from(random(16));
      bytes[6] = (bytes.readUInt8(6) & 0x0f) | 0x40;
      bytes[8] = (bytes.readUInt8(8) & 0x3f) | 0x80;
      return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
    }),
  };
}

// Verifies passwords against htpasswd files.
import { createHash } from 'node:crypto';

const letters = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const md5 = (...parts: readonly (string | Buffer)[]): Buffer =>
  parts.reduce((hash, part) => hash.update(part), createHash('md5')).digest();

/** Computes an MD5-crypt hash, for the `$1$` and Apache `$apr1$` schemes. */
export function md5Crypt(password: Buffer, magic: string, salt: string): string {
  const inner = md5(password, salt, password);
  const first: (string | Buffer)[] = [password, magic, salt];
  for (let left = password.length; left > 0; left -= 16) first.push(inner.subarray(0, Math.min(16, left)));
  for (let bits = password.length; bits > 0; bits >>= 1)
    first.push(bits & 1 ? Buffer.from([0]) : password.subarray(0, 1));

  let hash = md5(...first);
  for (let round = 0; round < 1000; round++) {
    const parts: (string | Buffer)[] = [round & 1 ? password : hash];
    if (round % 3) parts.push(salt);
    if (round % 7) parts.push(password);
    hash = md5(...parts, round & 1 ? hash : password);
  }

  const byte = (i: number): number => hash.readUInt8(i);
  const groups = [
    ...[0, 1, 2, 3].map((i) => (byte(i) << 16) | (byte(i + 6) << 8) | byte(i + 12)),
    (byte(4) << 16) | (byte(10) << 8) | byte(5),
  ];
  const encode = (value: number, length: number): string =>
    Array.from({ length }, (_, i) => letters[(value >> (6 * i)) & 63]).join('');
  return `${magic}${salt}$${groups.map((group) => encode(group, 4)).join('')}${encode(byte(11), 2)}`;
}

/** Whether a password matches a stored htpasswd hash. */
function matchesHash(password: string, stored: string): boolean {
  const [, magic, salt = ''] = /^(\$(?:apr1|1)\$)([^$]{1,8})\$/.exec(stored) ?? [];
  if (magic) return md5Crypt(Buffer.from(password), magic, salt) === stored;
  if (stored.startsWith('{SHA}')) return createHash('sha1').update(password).digest('base64') === stored.slice(5);
  return stored.replace(/^\{PLAIN\}/, '') === password;
}

/** Whether the credentials in an Authorization header match an entry of the htpasswd file. */
export function verifyBasicAuth(authorization: string | undefined, file: string): boolean {
  const login = Buffer.from((authorization ?? '').replace(/^Basic /, ''), 'base64').toString();
  const [user = '', ...password] = login.split(':');
  const line = file.split('\n').find((each) => user !== '' && each.startsWith(`${user}:`));
  return line !== undefined && matchesHash(password.join(':'), line.slice(user.length + 1).trim());
}

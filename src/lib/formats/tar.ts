// Packs and unpacks POSIX ustar archives, as kubectl cp uses them. Binary data is a string with one character per byte.

interface TarHeader {
  /** A relative path without a trailing slash. */
  name: string;
  directory: boolean;
  /** Permission bits. */
  mode: number;
  /** The modification time in epoch milliseconds. */
  at: number;
}

export interface TarEntry extends TarHeader {
  /** UTF-8 text. */
  text: string;
}

export interface TarFile extends TarHeader {
  bytes: string;
}

/** An invalid or truncated archive. */
export class TarError extends Error {}

const block = 512;
const encoder = new TextEncoder();
const decoder = new TextDecoder();
const toBytes = (text: string): string =>
  Array.from(encoder.encode(text), (byte) => String.fromCharCode(byte)).join('');
const fromBytes = (bytes: string): string => decoder.decode(Uint8Array.from(bytes, (char) => char.charCodeAt(0)));

const octal = (value: number, width: number): string => `${value.toString(8).padStart(width - 1, '0')}\0`;
const filled = (text: string, width: number): string => text.slice(0, width).padEnd(width, '\0');
const padded = (bytes: string): string => bytes + '\0'.repeat((block - (bytes.length % block)) % block);

/** Splits a name longer than 100 bytes at a slash. The leading part goes into the prefix field. */
function splitName(name: string): { name: string; prefix: string } {
  if (name.length <= 100) return { name, prefix: '' };
  const cut = name.indexOf('/', name.length - 101);
  if (cut < 0 || cut > 155) throw new TarError(`archive/tar: cannot encode header: file name is too long`);
  return { prefix: name.slice(0, cut), name: name.slice(cut + 1) };
}

function header(entry: TarHeader, size: number): string {
  const { name, prefix } = splitName(toBytes(entry.name) + (entry.directory ? '/' : ''));
  const fields = (sum: string): string =>
    [
      filled(name, 100),
      octal(entry.mode & 0o7777, 8),
      octal(0, 8),
      octal(0, 8),
      octal(size, 12),
      octal(Math.floor(entry.at / 1000), 12),
      sum,
      entry.directory ? '5' : '0',
      '\0'.repeat(100),
      'ustar\u000000',
      filled('root', 32),
      filled('root', 32),
      octal(0, 8),
      octal(0, 8),
      filled(prefix, 155),
    ].join('');
  const sum = [...fields(' '.repeat(8))].reduce((total, char) => total + char.charCodeAt(0), 0);
  return padded(fields(`${sum.toString(8).padStart(6, '0')}\0 `));
}

/** Packs files with arbitrary binary contents. */
export const packTarFiles = (entries: readonly TarFile[]): string =>
  `${entries.map((entry) => header(entry, entry.bytes.length) + padded(entry.bytes)).join('')}${'\0'.repeat(2 * block)}`;

export const packTar = (entries: readonly TarEntry[]): string =>
  packTarFiles(entries.map((entry) => ({ ...entry, bytes: entry.directory ? '' : toBytes(entry.text) })));

const textAt = (head: string, from: number, length: number): string =>
  head.slice(from, from + length).replace(/\0[\s\S]*$/, '');

/** Unpacks text files. Throws TarError. */
export const unpackTar = (bytes: string): TarEntry[] =>
  unpackTarFiles(bytes).map(({ bytes: content, ...entry }) => ({ ...entry, text: fromBytes(content) }));

/** Unpacks files with arbitrary binary contents. Throws TarError. */
export function unpackTarFiles(bytes: string): TarFile[] {
  const entries: TarFile[] = [];
  for (let at = 0; at < bytes.length;) {
    const head = bytes.slice(at, at + block);
    if (/^\0*$/.test(head)) break;
    if (head.length < block) throw new TarError('unexpected EOF');
    const size = Number.parseInt(textAt(head, 124, 12), 8) || 0;
    if (at + block + size > bytes.length || textAt(head, 257, 5) !== 'ustar')
      throw new TarError('archive/tar: invalid tar header');
    const prefix = textAt(head, 345, 155);
    const name = textAt(head, 0, 100);
    const kind = head[156];
    const whole = fromBytes(prefix ? `${prefix}/${name}` : name);
    if (kind === '0' || kind === '\0' || kind === '5') {
      const directory = kind === '5' || whole.endsWith('/');
      entries.push({
        name: whole.replace(/\/+$/, ''),
        directory,
        bytes: directory ? '' : bytes.slice(at + block, at + block + size),
        mode: Number.parseInt(textAt(head, 100, 8), 8) || 0o644,
        at: (Number.parseInt(textAt(head, 136, 12), 8) || 0) * 1000,
      });
    }
    at += block + Math.ceil(size / block) * block;
  }
  return entries;
}

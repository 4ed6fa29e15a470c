// Encoding and checksum commands: base64, base32, cksum, md5sum and the sha*sum family.

import { createHash } from 'node:crypto';
import { base32 } from '@scure/base';
import { byteLength, fromBytes, toBytes } from '../bytes.ts';
import type { CommandCall, ShellCommand } from '../machine.ts';
import { write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { defineTool, readInputFiles, reportExtraOperand, splitIntoLines, withDirectoryMessage } from './tool.ts';

const wrapLines = (text: string, width: number): string =>
  width === 0 ? text : `${text.match(new RegExp(`.{1,${width}}`, 'g'))?.join('\n') ?? ''}${text === '' ? '' : '\n'}`;

interface Codec {
  encode(bytes: Uint8Array): string;
  decode(text: string): Uint8Array;
  /** Matches valid groups at `lastIndex`. Their number is limited, because matching all at once overflows the stack. */
  groups: RegExp;
}

function findValidPrefix(text: string, groups: RegExp): string {
  let end = 0;
  groups.lastIndex = 0;
  while (groups.test(text)) end = groups.lastIndex;
  return text.slice(0, end);
}

const base64: Codec = {
  encode: (bytes) => Buffer.from(bytes).toString('base64'),
  // The input may be several concatenated strings, each with its padding.
  decode: (text) => Buffer.concat(text.split(/=+/).map((part) => Buffer.from(part, 'base64'))),
  groups: /(?:[A-Za-z0-9+/]{4}|[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=){1,1000}/y,
};

const createCodecCommand = ({ encode, decode, groups }: Codec): ShellCommand =>
  defineTool(['d|decode', 'w|wrap=', 'i|ignore-garbage'], function* (call, options) {
    if (options.words[1] !== undefined) return reportExtraOperand(call, options.words[1]);
    const [first] = yield* readInputFiles(call, options.words, (name, reason) =>
      reason === 'Is a directory' ? `read error: ${reason}` : `${name}: ${reason}`,
    );
    if (!first) return 1;
    if (!options.has('d')) {
      const width = options.value('w') ?? '76';
      if (!/^\d+$/.test(width)) return printToolError(call, `invalid wrap size: ‘${width}’`);
      yield* write(call.out, wrapLines(encode(toBytes(first.text)), Number(width)));
      return 0;
    }

    const text = options.has('i') ? first.text.replace(/[^A-Za-z0-9+/=]/g, '') : first.text.replace(/\n/g, '');
    const good = findValidPrefix(text, groups);

    // An incomplete trailing group is still decoded as far as possible.
    const rest = good.length < text.length ? (/^[A-Za-z0-9+/]{2,3}/.exec(text.slice(good.length))?.[0] ?? '') : '';
    yield* write(call.out, fromBytes(decode(good + rest)));
    return good.length < text.length ? printToolError(call, 'invalid input') : 0;
  });

export const base64Tool = createCodecCommand(base64);
export const base32Tool = createCodecCommand({
  encode: (bytes) => base32.encode(bytes),
  decode: (text) => Buffer.concat((text.match(/.{8}/g) ?? []).map((group) => base32.decode(group))),
  // The unused bits of a group's last character must be zero.
  groups:
    /(?:[A-Z2-7]{8}|[A-Z2-7]{6}[AIQY]=|[A-Z2-7]{4}[ACEGIKMOQSUWY246]={3}|[A-Z2-7]{3}[AQ]={4}|[A-Z2-7][AEIMQUY4]={6}){1,1000}/y,
});

const hexOf = (algorithm: string, text: string): string => createHash(algorithm).update(toBytes(text)).digest('hex');

/** Verifies the file of one line, in the GNU or the BSD format, and prints the result. */
function* verifyLine(
  call: CommandCall,
  options: ToolOptions,
  algorithm: string,
  line: RegExpExecArray | null,
): ShellProgram<'OK' | 'FAILED' | 'FAILED open or read' | 'malformed' | 'ignored'> {
  const [, first, second] = line ?? [];
  if (first === undefined || second === undefined) return 'malformed';
  const [digest, name] = /^[0-9a-fA-F]{32,}$/.test(first) ? [first, second] : [second, first];
  if (options.has('ignore-missing') && !call.shell.machine.files.stat(call.shell.resolve(name))) return 'ignored';

  const [file] = yield* readInputFiles(call, [name]);
  const isRight = file !== undefined && hexOf(algorithm, file.text) === digest.toLowerCase();
  const failure = file ? 'FAILED' : 'FAILED open or read';
  const result = isRight ? 'OK' : failure;
  if (!options.has('status') && !(options.has('quiet') && isRight)) call.out.push(`${name}: ${result}\n`);
  return result;
}

/** Implements `-c`: each input line gives a digest and a file name. */
function* verifyChecksums(call: CommandCall, options: ToolOptions, algorithm: string): ShellProgram<number> {
  const counts = { OK: 0, FAILED: 0, 'FAILED open or read': 0, malformed: 0, ignored: 0 };
  const lists = yield* readInputFiles(
    call,
    options.words,
    withDirectoryMessage((name) => `${name}: read error`),
  );
  if (lists.length < options.words.length) return 1;

  for (const { name: list, text } of lists) {
    const lines = splitIntoLines(text).map(
      (line) => /^\\?([0-9a-fA-F]{32,}) [ *](.+)$/.exec(line) ?? /^\w+ \((.+)\) = ([0-9a-fA-F]+)$/.exec(line),
    );
    if (!lines.some(Boolean))
      return printToolError(
        call,
        `${list === '-' ? "'standard input'" : list}: no properly formatted checksum lines found`,
      );
    for (const line of lines) counts[yield* verifyLine(call, options, algorithm, line)] += 1;
  }

  const warn = (count: number, one: string, many: string): void => {
    if (count > 0 && !options.has('status')) printToolError(call, `WARNING: ${count} ${count === 1 ? one : many}`);
  };
  const { malformed, FAILED: wrong, 'FAILED open or read': unreadable } = counts;
  warn(malformed, 'line is improperly formatted', 'lines are improperly formatted');
  warn(unreadable, 'listed file could not be read', 'listed files could not be read');
  warn(wrong, 'computed checksum did NOT match', 'computed checksums did NOT match');
  return wrong + unreadable > 0 ? 1 : 0;
}

const digest = (algorithm: string): ShellCommand =>
  defineTool(
    ['b|binary', 't|text', 'c|check', 'tag', 'status', 'quiet', 'w|warn', 'strict', 'ignore-missing', '!z|zero'],
    function* (call, options) {
      if (options.has('c')) return yield* verifyChecksums(call, options, algorithm);
      const all = yield* readInputFiles(call, options.words);
      for (const { name, text } of all) {
        const hex = hexOf(algorithm, text);
        yield* write(
          call.out,
          options.has('tag')
            ? `${algorithm.toUpperCase()} (${name}) = ${hex}\n`
            : `${hex} ${options.has('b') ? '*' : ' '}${name}\n`,
        );
      }
      return all.length < Math.max(options.words.length, 1) ? 1 : 0;
    },
  );

/** Computes the CRC of POSIX cksum. */
function crc(bytes: Uint8Array): number {
  let sum = 0;
  const add = (byte: number): void => {
    sum ^= byte << 24;
    for (let i = 0; i < 8; i += 1) sum = sum & 0x80000000 ? (sum << 1) ^ 0x04c11db7 : sum << 1;
  };
  for (const byte of bytes) add(byte);
  for (let { length } = bytes; length > 0; length = Math.floor(length / 256)) add(length & 0xff);
  return ~sum >>> 0;
}

export const cksum = defineTool([], function* (call, { words }) {
  const all = yield* readInputFiles(call, words);
  for (const { name, text } of all)
    yield* write(call.out, `${crc(toBytes(text))} ${byteLength(text)}${words.length > 0 ? ` ${name}` : ''}\n`);
  return all.length < Math.max(words.length, 1) ? 1 : 0;
});

export const md5sum = digest('md5');
export const sha1sum = digest('sha1');
export const sha224sum = digest('sha224');
export const sha256sum = digest('sha256');
export const sha384sum = digest('sha384');
export const sha512sum = digest('sha512');

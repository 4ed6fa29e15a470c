// The `file` command: identifies the type of a file from its contents.
import { parseExecutableName } from '../../host/index.ts';
import { isAscii } from '../bytes.ts';
import { type CommandCall, FileError, type FileInfo, type ShellCommand } from '../machine.ts';
import { defineSyncTool } from './tool.ts';

const specialKind = ({ special, device }: FileInfo): string =>
  device ? `${special} special (${device.join('/')})` : `${special}`;

/** Describes a file's type from its contents, as `file` does. */
function detectFileType(text: string): string {
  if (text === '') return 'empty';
  if (parseExecutableName(text) !== undefined)
    return 'ELF 64-bit LSB pie executable, x86-64, version 1 (SYSV), dynamically linked, interpreter /lib64/ld-linux-x86-64.so.2, for GNU/Linux 3.2.0, stripped';

  const shebang = /^#!\s*(\S+)(?:\s+(\S+))?/.exec(text);
  const characters = isAscii(text) ? 'ASCII text' : 'Unicode text, UTF-8 text';
  if (shebang)
    return `${/bash/.test(shebang[0]) ? 'Bourne-Again shell' : /sh$/.test(shebang[0]) ? 'POSIX shell' : `a ${shebang[1]}${shebang[2] ? ` ${shebang[2]}` : ''}`} script, ${characters} executable`;
  if (text.startsWith('-----BEGIN CERTIFICATE-----')) return 'PEM certificate';
  if (text.startsWith('-----BEGIN CERTIFICATE REQUEST-----')) return 'PEM certificate request';
  if (/^-----BEGIN (?:RSA )?PRIVATE KEY-----/.test(text))
    return text.includes('RSA') ? 'PEM RSA private key' : 'ASCII text';
  if (text.startsWith('\x1f\udc8b')) return 'gzip compressed data, from Unix';
  if (text.slice(257, 262) === 'ustar') return 'POSIX tar archive (GNU)';
  if (/[\x00-\x06\udc80-\udcff]/.test(text)) return 'data';

  if (/^\s*[[{]/.test(text)) {
    try {
      JSON.parse(text);
      return 'JSON text data';
    } catch {
      // Not JSON, although it starts with a bracket.
    }
  }

  return (
    characters +
    (text.includes('\n') ? '' : ', with no line terminators') +
    (text.includes('\r\n') ? ', with CRLF line terminators' : '')
  );
}

export const file: ShellCommand = defineSyncTool(
  ['b|brief', '!i|mime', 'L|dereference', 'h', 'k', 'z', 's', '!mime-type'],
  (call: CommandCall, options) => {
    if (options.words.length === 0) {
      call.err.push(
        'Usage: file [-bcCdEhikLlNnprsSvzZ0] [--apple] [--extension] [--mime-encoding]\n            [--mime-type] [-e <testname>] [-F <separator>]  [-f <namefile>]\n            [-m <magicfiles>] [-P <parameter=value>] [--exclude-quiet]\n            <file> ...\n',
      );
      return 1;
    }
    const { files } = call.shell.machine;
    const width = Math.max(...options.words.map(({ length }) => length));
    for (const word of options.words) {
      const path = call.shell.resolve(word);
      const info = files.stat(path, options.has('L'));
      let kind: string;
      try {
        const describe = (): string => {
          if (!info) return `cannot open \`${word}' (No such file or directory)`;
          if (info.link !== undefined) return `symbolic link to ${info.link}`;
          if (info.directory) return 'directory';
          return info.special ? specialKind(info) : detectFileType(files.read(path));
        };
        kind = describe();
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        kind = `regular file, no read permission`;
      }
      call.out.push(options.has('b') ? `${kind}\n` : `${`${word}:`.padEnd(width + 1)} ${kind}\n`);
    }
    return 0;
  },
);

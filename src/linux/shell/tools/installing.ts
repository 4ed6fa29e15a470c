// Miscellaneous small commands: install, sync, arch, numfmt.
import { makeDirectories, parentOf } from '../fileSystem.ts';
import { write } from '../streams.ts';
import { parseFileMode } from './modes.ts';
import { printToolError } from './options.ts';
import { baseNameOf, joinDirectoryAndName } from './pathHelpers.ts';
import {
  defineSyncTool,
  defineTool,
  readInputFiles,
  reportMissingOperand,
  splitIntoLines,
  tryFileOperation,
} from './tool.ts';

/** Copies files and sets their mode, which is executable by default. */
export const install = defineSyncTool(
  ['m|mode=', 'o|owner=', 'g|group=', 'd|directory', 'D', 'v|verbose', 't|target-directory=', 'C', 'p', 's', 'T', '!b'],
  (call, options) => {
    const { files } = call.shell.machine;
    const mode = parseFileMode(options.value('m') ?? '755', 0, false);
    if (mode === undefined) return printToolError(call, `invalid mode ‘${options.value('m')}’`);
    if (options.words.length === 0) return reportMissingOperand(call);

    const finish = (path: string): void => {
      files.chmod(path, mode);
      if (options.has('o') || options.has('g')) files.chown(path, options.value('o'), options.value('g'));
    };
    const into = options.value('t');
    const [sources, last] = options.has('d')
      ? [options.words, '']
      : into === undefined
        ? [options.words.slice(0, -1), options.words.at(-1) as string]
        : [options.words, into];
    if (sources.length === 0) return reportMissingOperand(call, last);

    let status = 0;
    for (const source of sources) {
      const isDirectory = files.stat(call.shell.resolve(last))?.directory === true;
      const target = options.has('d') ? source : isDirectory ? joinDirectoryAndName(last, baseNameOf(source)) : last;
      const path = call.shell.resolve(target);
      const done = tryFileOperation(
        call,
        () => {
          if (options.has('d')) makeDirectories(files, path);
          else {
            if (options.has('D')) makeDirectories(files, parentOf(path));
            files.write(path, call.shell.readFile(source));
          }
          finish(path);
        },
        (reason) =>
          options.has('d')
            ? `cannot create directory '${target}': ${reason}`
            : files.stat(call.shell.resolve(source))
              ? `cannot create regular file '${target}': ${reason}`
              : `cannot stat '${source}': ${reason}`,
      );
      if (!done) status = 1;
      else if (options.has('v'))
        call.out.push(options.has('d') ? `install: creating directory '${target}'\n` : `'${source}' -> '${target}'\n`);
    }

    return status;
  },
);

/** A no-op, because writes are never buffered. */
export const sync = defineSyncTool(['d|data', 'f|file-system'], () => 0);

export const arch = defineSyncTool([], ({ out }) => {
  out.push('x86_64\n');
  return 0;
});

const letters = ['', 'K', 'M', 'G', 'T', 'P'];

/** Converts between plain numbers and human-readable ones such as `1.5M`. */
export const numfmt = defineTool(
  ['to=', 'from=', 'suffix=', '!field=', 'd|delimiter=', 'padding=', '!round=', '!header=?', '!format=', 'NEGATIVE'],
  function* (call, options) {
    const inputs =
      options.words.length > 0
        ? options.words
        : (yield* readInputFiles(call, [])).flatMap(({ text }) => splitIntoLines(text));
    const baseOf = (kind: string | undefined): number => (kind === 'si' ? 1000 : 1024);
    for (const text of inputs) {
      const found = /^\s*(-?\d+(?:\.\d+)?)([KMGTP]?)(i?)B?\s*$/i.exec(text);
      if (!found) return printToolError(call, `invalid number: ‘${text}’`, 2);
      const from = found[3] || options.value('from') !== 'si' ? 1024 : 1000;
      const [, count, suffix = ''] = found;
      const value = Number(count) * from ** letters.indexOf(suffix.toUpperCase());
      const to = options.value('to');
      const size = baseOf(to);
      const step =
        to === undefined || to === 'none'
          ? 0
          : Math.min(
              letters.length - 1,
              Math.max(0, Math.floor(Math.log(Math.abs(value) || 1) / Math.log(size) + 1e-9)),
            );
      const part = value / size ** step;
      const shown =
        step === 0
          ? String(Math.ceil(value))
          : `${part < 10 ? (Math.ceil(part * 10) / 10).toFixed(1) : Math.ceil(part)}${letters[step]}${to === 'iec-i' ? 'i' : ''}`;
      yield* write(
        call.out,
        `${shown}${options.value('suffix') ?? ''}\n`.padStart(Number(options.value('padding') ?? 0) + 1),
      );
    }
    return 0;
  },
);

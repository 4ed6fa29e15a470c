// The `truncate` command: shrinks or extends files to a given size.
import type { ShellCommand } from '../machine.ts';
import { printToolError } from './options.ts';
import { defineSyncTool, reportMissingOperand, tryFileOperation } from './tool.ts';

export const sizeUnits: Readonly<Record<string, number>> = {
  '': 1,
  K: 1024,
  M: 1024 ** 2,
  G: 1024 ** 3,
  KB: 1000,
  MB: 1e6,
  GB: 1e9,
};
/** Above this size, the file is sparse and its zeros are not stored. */
const maxStoredBytes = 1024 * 1024;

export const truncate: ShellCommand = defineSyncTool(
  ['s|size=', 'c|no-create', 'r|reference=', '!o|io-blocks'],
  (call, options) => {
    const { files } = call.shell.machine;
    const size = /^([-+<>]?)(\d+)([KMG]?B?)$/i.exec(options.value('s') ?? '');
    const reference = options.value('r');
    if (!options.has('s') && reference === undefined) {
      call.err.push(
        "truncate: you must specify either ‘--size’ or ‘--reference’\nTry 'truncate --help' for more information.\n",
      );
      return 1;
    }

    if (options.has('s') && !size) return printToolError(call, `Invalid number: ‘${options.value('s')}’`);
    if (options.words.length === 0) return reportMissingOperand(call);

    let status = 0;
    for (const word of options.words) {
      const path = call.shell.resolve(word);
      const found = files.stat(path);
      if (!found && options.has('c')) continue;
      const amount = size
        ? Number(size[2]) * (sizeUnits[(size[3] as string).toUpperCase()] ?? 1)
        : (files.stat(call.shell.resolve(reference as string))?.size ?? 0);
      const length =
        size?.[1] === '+'
          ? (found?.size ?? 0) + amount
          : size?.[1] === '-'
            ? Math.max(0, (found?.size ?? 0) - amount)
            : amount;
      const isDone = tryFileOperation(
        call,
        () => {
          if (length > maxStoredBytes || found?.storedText !== undefined) files.fill(path, length, 'sparse');
          else files.write(path, (found ? files.read(path) : '').slice(0, length).padEnd(length, '\0'));
        },
        (reason) => `cannot open '${word}' for writing: ${reason}`,
      );
      if (!isDone) status = 1;
    }

    return status;
  },
);

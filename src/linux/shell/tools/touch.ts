// The `touch` command: creates files and sets their timestamps.

import { parseDateString } from './dateParser.ts';
import { printToolError } from './options.ts';
import { defineSyncTool, tryFileOperation } from './tool.ts';

/** Parses a `touch -t` timestamp such as `202601010000.30`. */
function parseTouchTimestamp(text: string, now: number): number | undefined {
  const found = /^(?:(\d\d)?(\d\d))?(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(text);
  if (!found) return undefined;
  const [, century, short, month, day, hour, minute, second = '0'] = found;
  const year =
    short === undefined
      ? new Date(now).getUTCFullYear()
      : Number(`${century ?? (Number(short) < 69 ? '20' : '19')}${short}`);
  const at = new Date(Date.UTC(year, Number(month) - 1, Number(day), Number(hour), Number(minute), Number(second)));
  return at.getUTCMonth() === Number(month) - 1 && Number(hour) < 24 ? at.getTime() : undefined;
}

export const touch = defineSyncTool(
  ['c|no-create', 'a', 'm', 'd|date=', 't=', 'r|reference=', 'h|no-dereference', 'f', 'time='],
  (call, options) => {
    const { files, now } = { files: call.shell.machine.files, now: call.shell.machine.now() };
    const [stamp, words, like] = ['t', 'd', 'r'].map((name) => options.value(name));
    const other = like === undefined ? undefined : files.stat(call.shell.resolve(like));
    if (like !== undefined && !other)
      return printToolError(call, `failed to get attributes of '${like}': No such file or directory`);

    const at =
      stamp !== undefined
        ? parseTouchTimestamp(stamp, now)
        : words !== undefined
          ? parseDateString(words, other?.at ?? now, call.shell.variables.get('TZ') ?? '')
          : (other?.at ?? now);
    if (at === undefined) return printToolError(call, `invalid date format ‘${stamp ?? words}’`);
    if (options.words.length === 0) {
      call.err.push("touch: missing file operand\nTry 'touch --help' for more information.\n");
      return 1;
    }

    let status = 0;
    for (const word of options.words) {
      const path = call.shell.resolve(word);
      const exists = files.stat(path) !== undefined;
      if (options.has('c') && !exists) continue;
      const done = tryFileOperation(
        call,
        () => {
          files.touch(path, at);
          if (!exists) {
            if (call.shell.umask !== 0o022) files.chmod(path, 0o666 & ~call.shell.umask);
            files.touch(path, at);
          }
        },
        (reason) => `cannot touch '${word}': ${reason}`,
      );
      if (!done) status = 1;
    }

    return status;
  },
);

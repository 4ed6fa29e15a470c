// The umask and ulimit builtins.
import { parseFileMode } from '../tools/modes.ts';
import { parseShortOptions, reportBuiltinError, reportBuiltinUsageError, syncCommand } from './helpers.ts';

const octal = (mask: number): string => mask.toString(8).padStart(4, '0');

/** `u=rwx,g=rx,o=rx` */
const symbolic = (mask: number): string =>
  ['u', 'g', 'o']
    .map((who, i) => `${who}=${['r', 'w', 'x'].filter((_, bit) => !((mask >> (6 - 3 * i)) & (4 >> bit))).join('')}`)
    .join(',');

export const umask = syncCommand((call) => {
  const { flags, rest, unknown } = parseShortOptions(call.args, 'pS');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);

  const [given] = rest;
  if (given === undefined) {
    call.out.push(
      `${flags.has('p') ? 'umask ' : ''}${flags.has('S') ? `${flags.has('p') ? '-S ' : ''}${symbolic(call.shell.umask)}` : octal(call.shell.umask)}\n`,
    );
    return 0;
  }

  if (/^\d/.test(given)) {
    if (!/^[0-7]{1,4}$/.test(given)) return reportBuiltinError(call, `${given}: octal number out of range`);
    call.shell.umask = Number.parseInt(given, 8) & 0o777;
    return 0;
  }

  const allowed = parseFileMode(given, ~call.shell.umask & 0o777, false, 0);
  if (allowed === undefined) return reportBuiltinError(call, `\`${given[0]}': invalid symbolic mode operator`);

  call.shell.umask = ~allowed & 0o777;
  return 0;
});

interface Limit {
  letter: string;
  name: string;
  unit: string;
  value: string;
}

const limits: readonly Limit[] = [
  { letter: 'R', name: 'real-time non-blocking time', unit: 'microseconds, ', value: 'unlimited' },
  { letter: 'c', name: 'core file size', unit: 'blocks, ', value: '0' },
  { letter: 'd', name: 'data seg size', unit: 'kbytes, ', value: 'unlimited' },
  { letter: 'e', name: 'scheduling priority', unit: '', value: '0' },
  { letter: 'f', name: 'file size', unit: 'blocks, ', value: 'unlimited' },
  { letter: 'i', name: 'pending signals', unit: '', value: '15452' },
  { letter: 'l', name: 'max locked memory', unit: 'kbytes, ', value: '501920' },
  { letter: 'm', name: 'max memory size', unit: 'kbytes, ', value: 'unlimited' },
  { letter: 'n', name: 'open files', unit: '', value: '1024' },
  { letter: 'p', name: 'pipe size', unit: '512 bytes, ', value: '8' },
  { letter: 'q', name: 'POSIX message queues', unit: 'bytes, ', value: '819200' },
  { letter: 'r', name: 'real-time priority', unit: '', value: '0' },
  { letter: 's', name: 'stack size', unit: 'kbytes, ', value: '8192' },
  { letter: 't', name: 'cpu time', unit: 'seconds, ', value: 'unlimited' },
  { letter: 'u', name: 'max user processes', unit: '', value: '15452' },
  { letter: 'v', name: 'virtual memory', unit: 'kbytes, ', value: 'unlimited' },
  { letter: 'x', name: 'file locks', unit: '', value: 'unlimited' },
];

/** Limits are only reported. Setting one has no effect, because simulated programs would never reach it. */
export const ulimit = syncCommand((call) => {
  const { flags, rest, unknown } = parseShortOptions(call.args, `aHS${limits.map(({ letter }) => letter).join('')}`);
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);

  const limitValue = ({ letter, value }: Limit): string => (letter === 'n' && flags.has('H') ? '1048576' : value);
  if (flags.has('a')) {
    for (const limit of limits)
      call.out.push(
        `${limit.name.padEnd(20)} ${`(${limit.unit}-${limit.letter}) `.padStart(20)}${limitValue(limit)}\n`,
      );
    return 0;
  }

  const requested = limits.filter(({ letter }) => flags.has(letter));
  if (rest[0] !== undefined)
    return /^(?:\d+|unlimited|hard|soft)$/.test(rest[0]) ? 0 : reportBuiltinError(call, `${rest[0]}: invalid number`);

  for (const limit of requested.length > 0 ? requested : limits.filter(({ letter }) => letter === 'f'))
    call.out.push(`${limitValue(limit)}\n`);
  return 0;
});

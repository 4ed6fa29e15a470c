// Commands that report on the host and the user: hostname, whoami, id, groups, uname, date, which, whereis, tty, clear.

import { getOwn } from '#lib/json.ts';
import { textBefore } from '#lib/strings.ts';
import { parseHostsFile } from '../../host/index.ts';
import { accountNameOf, credentialsOf } from '../accounts.ts';
import { findProgramPath } from '../lookup.ts';
import type { CommandCall } from '../machine.ts';
import { interfaceAddressesOf, networkEnvironmentOf } from '../networkEnvironment.ts';
import { systemOf } from '../system.ts';
import type { ProcessCredentials } from '../systemTypes.ts';
import { parseDateString } from './dateParser.ts';
import { dateText } from './dates.ts';
import type { ToolOptions } from './options.ts';
import { printToolError } from './options.ts';
import { reportUnsimulated } from './realOptions.ts';
import { defineSyncTool, printOutputLine, reportExtraOperand, reportUsageError } from './tool.ts';

export const hostname = defineSyncTool(
  ['s|short', 'f|fqdn|long', 'd|domain', 'i|ip-address', 'I|all-ip-addresses', '!F|file='],
  (call, options) => {
    const { machine } = call.shell;
    const own = machine.hostname;
    const [newName = own] = options.words;
    if (newName !== own)
      return systemOf(call).credentials.uid === 0
        ? reportUnsimulated(call, 'NAME', 'The name of a running host cannot be changed.')
        : printToolError(call, 'you must be root to change the host name');

    if (options.words.length > 0) return 0;
    if (options.has('i')) return printOutputLine(call, networkEnvironmentOf(call).address);
    if (options.has('I'))
      return printOutputLine(call, `${interfaceAddressesOf(networkEnvironmentOf(call)).join(' ')} `);

    // The FQDN is the first name on the host's line in /etc/hosts.
    const whole =
      parseHostsFile(machine.files.stat('/etc/hosts') ? machine.files.read('/etc/hosts') : '').find(({ names }) =>
        names.includes(own),
      )?.names[0] ?? own;
    if (options.has('d')) return printOutputLine(call, whole.split('.').slice(1).join('.'));

    return printOutputLine(call, options.has('f') ? whole : options.has('s') ? textBefore(own, '.') : own);
  },
);

export const whoami = defineSyncTool([], (call) => {
  const { files, tools } = call.shell.machine;
  const { uid } = systemOf(call).credentials;
  const name = accountNameOf(files, '/etc/passwd', uid);
  if (name !== undefined) return printOutputLine(call, name);
  return printToolError(call, tools === 'busybox' ? `unknown uid ${uid}` : `cannot find name for user ID ${uid}`);
});

export const id = defineSyncTool(
  ['u|user', 'g|group', 'n|name', 'G|groups', 'r|real', 'z|zero', 'a'],
  (call, options) => {
    const { files, tools } = call.shell.machine;
    const [word] = options.words;
    const account = word === undefined ? systemOf(call).credentials : credentialsOf(files, word);
    if (!account) return printToolError(call, tools === 'busybox' ? `unknown user ${word}` : `‘${word}’: no such user`);

    const { uid, gid } = account;
    // GNU lists the primary group first; BusyBox uses the kernel's order.
    const groups = tools === 'busybox' ? account.groups : [...new Set([gid, ...account.groups])];
    const named = (path: '/etc/passwd' | '/etc/group', number: number): string => {
      const name = accountNameOf(files, path, number);
      if (['u', 'g', 'G'].some((letter) => options.has(letter)))
        return options.has('n') ? (name ?? String(number)) : String(number);
      return name === undefined ? String(number) : `${number}(${name})`;
    };
    const formatGroup = (number: number): string => named('/etc/group', number);
    if (options.has('u')) return printOutputLine(call, named('/etc/passwd', uid));
    if (options.has('g')) return printOutputLine(call, formatGroup(gid));
    if (options.has('G')) return printOutputLine(call, groups.map(formatGroup).join(' '));

    return printOutputLine(
      call,
      `uid=${named('/etc/passwd', uid)} gid=${formatGroup(gid)} groups=${groups.map(formatGroup).join(',')}`,
    );
  },
);

export const groups = defineSyncTool([], (call, { words }) => {
  const { files } = call.shell.machine;
  const named = ({ gid, groups: all }: ProcessCredentials): string =>
    [...new Set([gid, ...all])].map((number) => accountNameOf(files, '/etc/group', number) ?? String(number)).join(' ');
  if (words.length === 0) return printOutputLine(call, named(systemOf(call).credentials));
  let status = 0;
  for (const user of words) {
    const account = credentialsOf(files, user);
    status =
      (account
        ? printOutputLine(call, `${user} : ${named(account)}`)
        : printToolError(call, `‘${user}’: no such user`)) || status;
  }
  return status;
});

export const uname = defineSyncTool(['a|all', 's', 'n', 'r', 'v', 'm', 'p', 'i', 'o'], ({ out, shell }, options) => {
  const { release = '', version = '' } = shell.machine.system?.kernel ?? {};
  const parts: [string, string][] = [
    ['s', 'Linux'],
    ['n', shell.machine.hostname],
    ['r', release],
    ['v', version],
    ['m', 'x86_64'],
    ['p', 'unknown'],
    ['i', 'unknown'],
    ['o', 'GNU/Linux'],
  ];
  // `-a` omits unknown fields.
  const chosen = parts.filter(([letter, text]) => (options.has('a') && text !== 'unknown') || options.has(letter));
  out.push(`${(chosen.length > 0 ? chosen : parts.slice(0, 1)).map(([, text]) => text).join(' ')}\n`);
  return 0;
});

/** The formats of `-I`, keyed by the first letter of its argument, as in `-Iseconds`. */
const isoFormats: Readonly<Record<string, string>> = {
  h: '%FT%H%:z',
  m: '%FT%H:%M%:z',
  s: '%FT%T%:z',
  n: '%FT%T,%N%:z',
};
const rfcFormats: Readonly<Record<string, string>> = { d: '%F', s: '%F %T%:z', n: '%F %T.%N%:z' };

/**
 * Implements `date -s`. The date is printed even if the change is denied. All hosts share the simulated clock, so
 * none can set its own time.
 */
function setDate(call: CommandCall, text: string, now: number, zone: string): number {
  const at = parseDateString(text, now, zone);
  if (at === undefined) return printToolError(call, `invalid date ‘${text}’`);

  const printDate = (): void => call.out.push(`${dateText('%a %b %e %T %Z %Y', at, zone)}\n`);
  if (!systemOf(call).may('SYS_TIME')) {
    printDate();
    return printToolError(call, 'cannot set date: Operation not permitted');
  }

  // In a container, the command is the usual test of the SYS_TIME capability, so its exit status reports that.
  const isContainer = call.shell.machine.errorFormatter !== undefined;
  if (isContainer) printDate();

  const status = reportUnsimulated(call, '--set', 'The clock has not changed. Use "cka-lab clock advance".');
  return isContainer ? 0 : status;
}

/** Returns the exit status if the operands are invalid, or try to set the date. */
function validateDateOperands(call: CommandCall, options: ToolOptions): number | undefined {
  const [operand, extra] = options.words;
  if (extra !== undefined) return reportExtraOperand(call, extra);
  const precision = options.value('I');
  if (precision && !/^[hmsdn]/.test(precision))
    return reportUsageError(
      call,
      `invalid argument ‘${precision}’ for ‘--iso-8601’\nValid arguments are:\n  - ‘hours’\n  - ‘minutes’\n  - ‘date’\n  - ‘seconds’\n  - ‘ns’`,
    );

  if (operand === undefined || operand.startsWith('+')) return undefined;
  if (/^\d{8,12}(\.\d\d)?$/.test(operand) && systemOf(call).may('SYS_TIME')) return reportUnsimulated(call, 'MMDDhhmm');
  return printToolError(
    call,
    /^\d+$/.test(operand) ? 'cannot set date: Operation not permitted' : `invalid date ‘${operand}’`,
  );
}

function chooseDateFormat(options: ToolOptions): string {
  const [operand] = options.words;
  if (operand !== undefined) return operand.slice(1);
  if (options.has('R')) return '%a, %d %b %Y %T %z';
  if (options.has('I')) return isoFormats[options.value('I')?.[0] ?? ''] ?? '%F';
  const rfc = options.has('rfc-3339') ? getOwn(rfcFormats, options.value('rfc-3339')?.[0] ?? '') : undefined;
  return rfc ?? '%a %b %e %T %Z %Y';
}

export const date = defineSyncTool(
  [
    'u|utc|universal',
    'd|date=',
    'f|file=',
    'I|iso-8601=?',
    'R|rfc-email|rfc-822|rfc-2822',
    's|set=',
    'r|reference=',
    'rfc-3339=',
    '!debug',
  ],
  (call, options) => {
    const { shell } = call;
    const now = shell.machine.now();
    const zone = options.has('u') ? '' : (call.env.TZ ?? '');
    const given = options.value('d');
    const reference = options.value('r');
    const like = reference === undefined ? undefined : shell.machine.files.stat(shell.resolve(reference));
    if (reference !== undefined && !like) return printToolError(call, `${reference}: No such file or directory`);
    const newDate = options.value('s');
    const file = options.value('f');
    if (newDate !== undefined) return setDate(call, newDate, now, zone);
    const lines = file !== undefined ? shell.readFile(file).replace(/\n$/, '').split('\n') : [given];
    const refusal = validateDateOperands(call, options);
    if (refusal !== undefined) return refusal;

    const format = chooseDateFormat(options);
    let status = 0;
    for (const words of lines) {
      const at = words === undefined ? (like?.at ?? now) : parseDateString(words, now, zone);
      if (at === undefined) status = printToolError(call, `invalid date ‘${words}’`);
      else call.out.push(`${dateText(format, at, zone)}\n`);
    }
    return status;
  },
);

export const which = defineSyncTool(['a|all', 's'], ({ out, shell }, options) => {
  let status = 0;
  for (const name of options.words) {
    const path = findProgramPath(shell, name);
    if (path === undefined) status = 1;
    else out.push(`${path}\n`);
  }
  return status;
});

/** Prints the path of a program. Man pages and sources are not simulated. */
export const whereis = defineSyncTool(['b', 'm', 's', 'u', '!B=', '!M=', '!S=', 'f', 'l'], (call, { words }) => {
  if (words.length === 0) return printToolError(call, 'not enough arguments');
  for (const name of words) {
    const path = findProgramPath(call.shell, name);
    call.out.push(`${name}:${path === undefined ? '' : ` ${path}`}\n`);
  }
  return 0;
});

/** Reports whether stdin is a terminal. */
export const tty = defineSyncTool(['s|silent|quiet'], (call, options) => {
  const { terminal } = call.input;
  if (!options.has('s')) printOutputLine(call, terminal ? '/dev/pts/0' : 'not a tty');
  return terminal ? 0 : 1;
});

export const clear = defineSyncTool(['x', 'T='], ({ out }) => {
  out.push('\u001b[H\u001b[2J\u001b[3J');
  return 0;
});

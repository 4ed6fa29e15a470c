// Signal names, numbers and descriptions.

const names =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'.split(
    ' ',
  );

/** The description printed when a signal kills a program. */
const signalDescriptions: Readonly<Record<string, string>> = {
  HUP: 'Hangup',
  INT: 'Interrupt',
  QUIT: 'Quit',
  ILL: 'Illegal instruction',
  TRAP: 'Trace/breakpoint trap',
  ABRT: 'Aborted',
  BUS: 'Bus error',
  FPE: 'Floating point exception',
  KILL: 'Killed',
  USR1: 'User defined signal 1',
  SEGV: 'Segmentation fault',
  USR2: 'User defined signal 2',
  PIPE: 'Broken pipe',
  ALRM: 'Alarm clock',
  TERM: 'Terminated',
};
export const describeSignalExit = (status: number): string | undefined => signalDescriptions[names[status - 129] ?? ''];

/** Normalizes `SIGTERM`, `term` or `15` to a signal name; undefined if there is no such signal. */
export function signalName(text: string | number): string | undefined {
  if (/^\d+$/.test(String(text))) return Number(text) === 0 ? 'EXIT' : names[Number(text) - 1];
  const name = String(text).toUpperCase().replace(/^SIG/, '');
  return names.includes(name) || ['EXIT', 'ERR', 'DEBUG', 'RETURN'].includes(name) ? name : undefined;
}

/** Extracts a signal option such as `-9`, `-HUP` or `-SIGTERM`, and returns it with the remaining arguments. */
export function extractSignalOption(args: readonly string[]): { signal: string | undefined; rest: string[] } {
  const at = args.findIndex((arg) => /^-(\d+|(SIG)?[A-Z]{2,}\d?)$/.test(arg));
  const option = args[at];
  return {
    signal: option === undefined ? undefined : signalName(option.slice(1)),
    rest: args.filter((_, i) => i !== at),
  };
}

export const signalNumber = (name: string): number => names.indexOf(name) + 1;

/** The output of `kill -l` and `trap -l`, five signals per line. */
export const formatSignalList = (): string => {
  const cells = names.map((name, i) => `${String(i + 1).padStart(2)}) SIG${name}`);
  return Array.from(
    { length: Math.ceil(cells.length / 5) },
    (_, row) => `${cells.slice(row * 5, row * 5 + 5).join('\t')}\n`,
  ).join('');
};

// Expands the PS1 and PS2 prompts. Color sequences are removed because the input line is positioned by the prompt's
// text length.
import { padTwoDigits } from '#lib/formats/calendar.ts';
import type { Shell } from '#linux/shell/index.ts';

/** The directory as `\w` shows it. */
function displayDirectory(shell: Shell): string {
  const home = shell.variables.get('HOME') ?? '/';
  return shell.cwd === home ? '~' : shell.cwd.startsWith(`${home}/`) ? `~${shell.cwd.slice(home.length)}` : shell.cwd;
}

const promptEscapes: Readonly<Record<string, (shell: Shell, at: Date) => string>> = {
  u: ({ machine }) => machine.user,
  h: ({ machine }) => machine.hostname.replace(/\..*/, ''),
  H: ({ machine }) => machine.hostname,
  w: displayDirectory,
  W: (shell) => (displayDirectory(shell) === '~' ? '~' : shell.cwd.replace(/^.*\/(?=.)/, '')),
  $: ({ machine }) => (machine.user === 'root' ? '#' : '$'),
  t: (_, at) => [at.getUTCHours(), at.getUTCMinutes(), at.getUTCSeconds()].map(padTwoDigits).join(':'),
  A: (_, at) => [at.getUTCHours(), at.getUTCMinutes()].map(padTwoDigits).join(':'),
  d: (_, at) => at.toUTCString().replace(/^(\w+), (\d+) (\w+).*$/, '$1 $3 $2'),
  j: ({ jobs }) => String(jobs.length),
  '!': ({ history }) => String(history.length + 1),
  s: () => 'bash',
  n: () => '\n',
  '\\': () => '\\',
};

export function expandPrompt(shell: Shell, variable: 'PS1' | 'PS2'): string {
  const at = new Date(shell.machine.now());
  return (shell.variables.get(variable) ?? (variable === 'PS2' ? '> ' : ''))
    .replace(/\\\[.*?\\\]|\\(?:e|033)\[[\d;]*m/g, '')
    .replace(/\\([a-zA-Z!$\\])|\$\{?(\w+)\}?/g, (all, letter, name) =>
      name ? (shell.parameter(name) ?? '') : (promptEscapes[letter]?.(shell, at) ?? all),
    );
}

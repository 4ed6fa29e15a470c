// Log output in logrus format: colored on a terminal, `key=value` pairs otherwise.
import type { CommandCall } from '#linux/shell/index.ts';

type Level = 'info' | 'warning' | 'error' | 'fatal';

const colors: Readonly<Record<Level, number>> = { info: 36, warning: 33, error: 31, fatal: 31 };
const quoteIfNeeded = (text: string): string => (/^[\w./@^+-]+$/.test(text) ? text : JSON.stringify(text));

export function writeLogrusLine(
  call: CommandCall,
  level: Level,
  message: string,
  fields: Readonly<Record<string, string>> = {},
): void {
  const time = new Date(call.shell.machine.now()).toISOString().slice(0, 19);
  const more = (color: (name: string) => string): string =>
    Object.entries(fields)
      .map(([name, value]) => ` ${color(name)}=${quoteIfNeeded(value)}`)
      .join('');
  const colorize = (text: string): string => `\x1b[${colors[level]}m${text}\x1b[0m`;
  if (call.err.terminal)
    call.err.push(
      `${colorize(level.slice(0, 4).toUpperCase())}[0000] ${message.padEnd(44)} ${more(colorize).trimStart()}\n`,
    );
  else call.err.push(`time="${time}Z" level=${level} msg=${quoteIfNeeded(message)}${more((name) => name)}\n`);
}

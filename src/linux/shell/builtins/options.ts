// set and shopt: shell options and positional parameters.

import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import type { CommandCall } from '../machine.ts';
import { isShellOptionOn, optionOfLetter, setOptionNames, setShellOption, shoptNames } from '../options.ts';
import { quote } from '../quote.ts';
import { formatVariableValue } from './declarations.ts';
import { parseShortOptions, reportBuiltinError, reportBuiltinUsageError, syncCommand } from './helpers.ts';

const row = (name: string, on: boolean): string => `${name.padEnd(15)}\t${on ? 'on' : 'off'}\n`;
const command = (name: string, on: boolean): string => `set ${on ? '-' : '+'}o ${name}\n`;

function printVariables({ shell, out }: CommandCall): number {
  for (const name of shell.variables.names()) {
    const value = shell.variables.find(name)?.value;
    if (value !== undefined)
      out.push(`${name}=${typeof value === 'string' ? quote(value) : formatVariableValue(value)}\n`);
  }
  return 0;
}

export const set = syncCommand((call) => {
  const { args, shell, out } = call;
  if (args.length === 0) return printVariables(call);
  for (let i = 0; ; i += 1) {
    const arg = args[i];
    if (arg === undefined) break;
    if (arg === '-') {
      for (const name of ['xtrace', 'verbose']) setShellOption(shell, name, false);
      if (i + 1 < args.length) shell.args = args.slice(i + 1);
      return 0;
    }
    if (arg === '--' || !/^[-+]./.test(arg)) {
      shell.args = args.slice(arg === '--' ? i + 1 : i);
      return 0;
    }
    const on = arg.startsWith('-');
    for (const letter of arg.slice(1)) {
      const name = letter === 'o' ? args[++i] : optionOfLetter[letter];
      if (letter === 'o' && name === undefined) {
        for (const option of setOptionNames) out.push((on ? row : command)(option, shell.options.has(option)));
        return 0;
      }
      if (name === undefined || !setOptionNames.includes(name))
        return letter === 'o'
          ? reportBuiltinError(call, `${name}: invalid option name`, 2)
          : reportBuiltinUsageError(call, `${arg[0]}${letter}: invalid option`);
      setShellOption(shell, name, on);
      if (on && name === 'vi' && shell.interactive)
        call.err.push(formatLimitNotice('vi mode', 'The prompt keeps the Emacs keys.'));
    }
  }
  return 0;
});

export const shopt = syncCommand((call) => {
  const { args, shell, out } = call;
  const { flags, rest, unknown } = parseShortOptions(args, 'sqpuo');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);
  const known = flags.has('o') ? setOptionNames : shoptNames;
  const turned = flags.has('s') ? true : flags.has('u') ? false : undefined;
  const show = (name: string): string =>
    flags.has('p')
      ? flags.has('o')
        ? command(name, isShellOptionOn(shell, name))
        : `shopt -${isShellOptionOn(shell, name) ? 's' : 'u'} ${name}\n`
      : row(name, isShellOptionOn(shell, name));
  if (rest.length === 0) {
    for (const name of known)
      if (!flags.has('q') && (turned === undefined || isShellOptionOn(shell, name) === turned)) out.push(show(name));
    return 0;
  }
  let status = 0;
  for (const name of rest) {
    if (!known.includes(name))
      status = reportBuiltinError(call, `${name}: invalid ${flags.has('o') ? 'option' : 'shell option'} name`);
    else if (turned !== undefined) setShellOption(shell, name, turned);
    else {
      if (!isShellOptionOn(shell, name)) status = 1;
      if (!flags.has('q')) out.push(show(name));
    }
  }
  return status;
});

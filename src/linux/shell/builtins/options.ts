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

/** Applies a word such as `-eo`, where `o` takes its name from `rest`. Returns a status if the command ends here. */
function applyOptionLetters(call: CommandCall, word: string, rest: string[]): number | undefined {
  const { shell } = call;
  const on = word.startsWith('-');
  for (const letter of word.slice(1)) {
    if (letter === 'o' && rest.length === 0) {
      const format = on ? row : command;
      for (const option of setOptionNames) call.out.push(format(option, shell.options.has(option)));
      return 0;
    }
    const name = (letter === 'o' ? rest.shift() : optionOfLetter[letter]) ?? '';
    if (!setOptionNames.includes(name))
      return letter === 'o'
        ? reportBuiltinError(call, `${name}: invalid option name`, 2)
        : reportBuiltinUsageError(call, `${word[0]}${letter}: invalid option`);
    setShellOption(shell, name, on);
    if (on && name === 'vi' && shell.interactive)
      call.err.push(formatLimitNotice('vi mode', 'The prompt keeps the Emacs keys.'));
  }
  return undefined;
}

export const set = syncCommand((call) => {
  const { shell } = call;
  if (call.args.length === 0) return printVariables(call);

  const rest = [...call.args];
  while (rest[0] !== '--' && /^[-+]./.test(rest[0] ?? '')) {
    const status = applyOptionLetters(call, rest.shift() as string, rest);
    if (status !== undefined) return status;
  }

  const [first, ...operands] = rest;
  if (first === '-') for (const name of ['xtrace', 'verbose']) setShellOption(shell, name, false);
  if (first === '--' || (first === '-' && operands.length > 0)) shell.args = operands;
  else if (first !== undefined && first !== '-') shell.args = rest;
  return 0;
});

export const shopt = syncCommand((call) => {
  const { args, shell, out } = call;
  const { flags, rest, unknown } = parseShortOptions(args, 'sqpuo');
  if (unknown !== undefined) return reportBuiltinUsageError(call, `-${unknown}: invalid option`);

  const known = flags.has('o') ? setOptionNames : shoptNames;
  const turned = flags.has('s') ? true : flags.has('u') ? false : undefined;
  const show = (name: string): string => {
    const isOn = isShellOptionOn(shell, name);
    if (!flags.has('p')) return row(name, isOn);
    return flags.has('o') ? command(name, isOn) : `shopt -${isOn ? 's' : 'u'} ${name}\n`;
  };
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

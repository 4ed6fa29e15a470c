// kubectl completion, and the hidden __complete commands that its scripts call.

import { goQuote } from '#lib/go/goFormat.ts';
import { getOwn } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { CommandError, usageError } from '../../errors.ts';
import { findCompletions } from './candidates.ts';
import { directiveNames } from './result.ts';
import { completionScripts } from './scripts.ts';

export const completion: KubectlVerb = {
  command: 'completion',
  run(call) {
    if (call.args.length === 0) throw usageError(call, 'Shell not specified.');
    if (call.args.length > 1) throw usageError(call, 'Too many arguments. Expected only the shell type.');
    const [shell = ''] = call.args;
    const script = getOwn(completionScripts, shell);
    if (script === undefined) throw usageError(call, `Unsupported shell type ${goQuote(shell)}.`);
    call.environment.stdout(script);
    return 0;
  },
};

function printCompletions(call: KubectlCall, described: boolean): number {
  if (call.args.length === 0) throw new CommandError('requires at least 1 arg(s), only received 0');
  const { words, directive } = findCompletions(call);
  const lines = words.map(({ word, text }) => (described && text ? `${word}\t${text}` : word));
  call.print([...lines, `:${directive}`].join('\n'));
  call.printError(`Completion ended with directive: ${directiveNames(directive)}`);
  return 0;
}

export const complete: KubectlVerb = { command: '__complete', run: (call) => printCompletions(call, true) };
export const completeWithoutDescriptions: KubectlVerb = {
  command: '__completeNoDesc',
  run: (call) => printCompletions(call, false),
};

// kubeadm completion: prints a shell completion script.

import { completionGenerators } from '#clients/cobra/completion.ts';
import type { CobraFacts } from '#clients/cobra/grammar.ts';
import { type CobraAction, CobraError } from '#clients/cobra/index.ts';
import { goQuote } from '#lib/go/goFormat.ts';

export const createCompletionAction =
  (facts: CobraFacts): CobraAction =>
  ({ call, args }) => {
    const [shell] = args;
    if (shell === undefined) throw new CobraError('shell not specified');
    if (args.length > 1) throw new CobraError('too many arguments. expected only the shell type');
    const script = completionGenerators.get(shell);
    if (!script)
      throw new CobraError(`unsupported shell type ${goQuote(shell)}, the supported shell types are [bash zsh]`);
    call.out.push(script('kubeadm', facts));
  };

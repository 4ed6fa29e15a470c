// kubectl help: prints the help for the command that the arguments name.
import type { KubectlVerb } from '../call.ts';
import { clientReleaseOf } from '../environment.ts';
import { rootCommand } from '../grammar/commands.ts';
import { findCommand } from '../grammar/find.ts';
import { FlagSet } from '../grammar/flagTypes.ts';
import { helpText } from '../help/index.ts';

export const help: KubectlVerb = {
  command: 'help',
  run(call) {
    try {
      const { command, flags } = findCommand(call.args, clientReleaseOf(call.environment));
      call.environment.stdout(helpText(command, flags));
      return 0;
    } catch {
      call.environment.stderr(
        `Unknown help topic [\`${call.args.join('` `')}\`]\n\n\n${helpText(rootCommand, new FlagSet(rootCommand))}`,
      );
      return 0;
    }
  },
};

// kubectl options: lists the global flags.
import type { KubectlVerb } from '../call.ts';
import { clientReleaseOf } from '../environment.ts';
import { globalOptionsText } from '../help/index.ts';

export const options: KubectlVerb = {
  command: 'options',
  run(call) {
    // Default paths are shown with the current user's home directory.
    call.environment.stdout(
      globalOptionsText(clientReleaseOf(call.environment)).replace('$HOME', () => call.environment.home),
    );
    return 0;
  },
};

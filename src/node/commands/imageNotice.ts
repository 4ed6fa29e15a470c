// Adds the `cka-lab:` notice to a runtime client that fails to pull a real image.
import { explainMissingImage } from '#lib/unsimulated/index.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import { lookUpImage } from '../containers/index.ts';

export const withImageNotice = (command: ShellCommand): ShellCommand =>
  function* (call) {
    const status = yield* command(call);
    if (status === 0 || !call.args.some((arg) => arg === 'pull' || arg === 'run')) return status;
    const image = call.args.find((arg) => explainMissingImage(arg) && 'error' in lookUpImage(arg));
    const notice = image && explainMissingImage(image);
    if (notice) call.err.push(notice);
    return status;
  };

// Entry point of the kubectl executable.
import { kubectl } from '../run/kubectl.ts';
import { reportFailure } from '../system/report.ts';

try {
  const status = kubectl(process.argv.slice(2));
  // All output is written synchronously. An explicit exit skips Node's teardown, a tenth of a short command's time.
  if (typeof status === 'number') process.exit(status);
  else status.then((later) => process.exit(later), handleError);
} catch (error) {
  handleError(error);
}

function handleError(error: unknown): void {
  reportFailure('kubectl', error);
  process.exitCode = 1;
}

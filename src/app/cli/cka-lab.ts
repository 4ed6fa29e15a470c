// Entry point of the cka-lab CLI.
import { reportFailure } from '../system/report.ts';
import { setProgramFactory } from './inProcess.ts';
import { createProgram } from './program.ts';

setProgramFactory(() => createProgram(true));

createProgram()
  .parseAsync()
  .catch((error: unknown) => {
    reportFailure('cka-lab', error);
    process.exitCode = 1;
  })
  // Once nothing is left to do, an explicit exit skips Node's slow teardown.
  .finally(() => process.once('beforeExit', () => process.exit()));

// The shell turns an uncaught error into an exit status. In tests that would hide defects, so the error is thrown
// again.
import { observeCrashes } from '#linux/shell/crash.ts';

observeCrashes(({ error }) => {
  throw error;
});

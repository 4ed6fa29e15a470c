// The simulator turns an uncaught error into an exit status, a response or a notice. In tests that would hide defects, so
// the error is thrown again. A check or a trial repair may catch it, so a defect also fails the test when it ends.
import { afterEach } from 'vitest';
import { observeCrashes } from '#lib/crash.ts';

const defects: unknown[] = [];

observeCrashes(({ error, isInternal }) => {
  if (isInternal) defects.push(error);
  throw error;
});

afterEach(() => {
  if (defects.length > 0) throw defects.splice(0)[0];
});

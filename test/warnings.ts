// For tests that damage saved data on purpose: prints the store's warnings only if the test fails.
import { beforeEach } from 'vitest';
import { deferWarnings } from '#app/system/report.ts';

export function hideWarningsOfPassingTests(): void {
  beforeEach(({ task, onTestFinished }) => {
    const stop = deferWarnings();
    onTestFinished(() => {
      for (const text of stop()) if (task.result?.state === 'fail') console.error(`warning: ${text}`);
    });
  });
}

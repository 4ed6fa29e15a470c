// A Vitest reporter that ends a run with its slowest files, so that growth is noticed.
import type { Reporter, TestModule } from 'vitest/node';

/** Importing a file includes building the package, if it is the first to need it. */
function measureSeconds(file: TestModule): number {
  const { collectDuration, duration } = file.diagnostic();
  return (collectDuration + duration) / 1000;
}

export default class SlowestFilesReporter implements Reporter {
  onTestRunEnd(files: readonly TestModule[]): void {
    const count = files.some(({ moduleId }) => /\.proof\.tsx?$/.test(moduleId)) ? 30 : 5;
    if (files.length <= count) return;

    console.log(`The ${count} slowest files:`);
    for (const file of files.toSorted((a, b) => measureSeconds(b) - measureSeconds(a)).slice(0, count))
      console.log(`${measureSeconds(file).toFixed(1).padStart(7)} s  ${file.relativeModuleId}`);
  }
}

// A Vitest reporter that shows the progress, and each failure as it happens. Vitest's own reporters list every file, and
// count the tests of other tiers as skipped.
import { progressInterval } from './progress.mjs';

export class ProgressReporter {
  #vitest;
  #timer;
  #startedAt = 0;
  #total = 0;
  #finished = 0;
  #passed = 0;

  onInit(vitest) {
    this.#vitest = vitest;
  }

  onTestRunStart(specifications) {
    this.#startedAt = Date.now();
    this.#total = specifications.length;
    this.#timer = setInterval(() => this.#printProgress(), process.stdout.isTTY ? 1000 : progressInterval).unref();
  }

  onUserConsoleLog({ content }) {
    this.#replaceLine('');
    process.stdout.write(content);
  }

  onTestCaseResult(test) {
    const { state, errors = [] } = test.result();
    if (state === 'skipped') return;
    if (state === 'passed') this.#passed += 1;
    else this.#printErrors(`${test.module.relativeModuleId} > ${test.fullName}`, errors, test.project);
    this.#replaceLine(this.#formatProgress());
  }

  onTestModuleEnd(module) {
    for (const suite of [module, ...module.children.allSuites()])
      this.#printErrors(module.relativeModuleId, suite.errors(), module.project);
    this.#finished += 1;
  }

  onTestRunEnd(_modules, unhandledErrors) {
    clearInterval(this.#timer);
    this.#printErrors('outside a test', unhandledErrors);
    this.#replaceLine('');
    console.log(this.#formatProgress());
    const { added } = this.#vitest.snapshot.summary;
    if (added > 0) console.log(`New snapshots to review: ${added}`);
  }

  #printProgress() {
    if (process.stdout.isTTY) this.#replaceLine(this.#formatProgress());
    else console.log(this.#formatProgress());
  }

  #formatProgress() {
    const seconds = Math.round((Date.now() - this.#startedAt) / 1000);
    return `Files: ${this.#finished} of ${this.#total}. Passed: ${this.#passed}. Time: ${seconds} s.`;
  }

  #replaceLine(text) {
    if (process.stdout.isTTY) process.stdout.write(`\r\x1b[K${text}`);
  }

  #printErrors(title, errors, project) {
    if (errors.length === 0) return;
    this.#replaceLine('');
    console.error(`\nFAIL ${title}`);
    for (const error of errors) this.#vitest.logger.printError(error, { project });
  }
}

// Counts the passed, failed and skipped tests of a Vitest run.

/** Formats an error as its name and the first line of its message. */
export const formatError = ({ name, message }) => `${name ?? 'Error'}: ${String(message).split('\n', 1)[0]}`;

/** Returns a file's failed tests and any errors outside them, such as in a suite's hooks. */
const listFailures = (module) => [
  ...[...module.children.allTests('failed')].map(
    (test) => `${module.relativeModuleId} > ${test.fullName}: ${test.result().errors.map(formatError).join('; ')}`,
  ),
  ...[...module.children.allSuites()].flatMap((suite) =>
    suite.errors().map((error) => `${module.relativeModuleId} > ${suite.fullName}: ${formatError(error)}`),
  ),
  ...module.errors().map((error) => `${module.relativeModuleId}: ${formatError(error)}`),
];

/** Vitest also marks the tests that a run did not select as skipped. `isSelected` keeps those out of the count. */
export function summarize(modules, isSelected) {
  const testsThat = (state) => modules.flatMap(({ children }) => [...children.allTests(state)]);
  return {
    passed: testsThat('passed').length,
    failed: modules.flatMap(listFailures),
    skipped: testsThat('skipped').filter(isSelected).length,
  };
}

/** A test that has just written its snapshot has compared nothing. */
export const listMissingSnapshots = ({ added }) =>
  added > 0 ? [`missing snapshots: ${added}. Run these tests outside CI, then review and commit what they write.`] : [];

/** Lists the five slowest files. Loading is left out, because the first file in a thread loads the shared modules. */
export function formatSlowestFiles(modules) {
  const times = modules.map((module) => ({
    file: module.relativeModuleId,
    seconds: module.diagnostic().duration / 1000,
  }));
  const slowest = times.sort((a, b) => b.seconds - a.seconds).slice(0, 5);
  return ['Slowest files:', ...slowest.map(({ file, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${file}`)].join(
    '\n',
  );
}

// Usage: node .ci/listSkipped.mjs REPORT...
// Lists the skipped tests in Vitest's JSON reports, and fails for any that has no reason in allowed-skips.json.
import { readFileSync } from 'node:fs';

/** @type {Record<string, string>} */
const reasons = JSON.parse(readFileSync(new URL('allowed-skips.json', import.meta.url), 'utf8'));

for (const path of process.argv.slice(2)) {
  // A run that wrote no report has already been counted as a failure.
  const { testResults = [], numPendingTests = 0 } = JSON.parse(readFileSync(path, 'utf8') || '{}');
  let listed = 0;

  for (const { name, assertionResults } of testResults)
    for (const { status, fullName } of assertionResults) {
      if (status === 'passed' || status === 'failed') continue;
      const test = `${name.replace(/^.*\/(?=test\/)/, '')} > ${fullName}`;
      console.log(`skipped: ${test} (${reasons[test] ?? 'not allowed'})`);
      if (!reasons[test]) process.exitCode = 1;
      listed += 1;
    }

  if (listed < numPendingTests) {
    console.log(`skipped: ${numPendingTests - listed} tests that the report does not name`);
    process.exitCode = 1;
  }
}

// Check results for the user's own shell, where answer files are in the working directory.
import { type CheckResult, type Lab, withLocalPaths } from '#practice/session/index.ts';

export const withLocalFindings = (result: CheckResult, lab: Lab): CheckResult => ({
  ...result,
  title: withLocalPaths(result.title, lab),
  findings: result.findings.map((finding) => ({ ...finding, expected: withLocalPaths(finding.expected, lab) })),
});

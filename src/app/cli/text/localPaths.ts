// Check results for the user's own shell, where answer files are in the working directory.
import { type CheckResult, type Lab, withLocalPaths } from '#practice/labs/index.ts';

export const withLocalFindings = (result: CheckResult, lab: Lab): CheckResult => ({
  ...result,
  title: withLocalPaths(result.title, lab),
  findings: result.findings.map((finding) => ({ ...finding, expected: withLocalPaths(finding.expected, lab) })),
});

/** Names the working directory if an answer file is missing from it, and the user is somewhere else. */
export function describeWorkDirectory(results: readonly CheckResult[], lab: Lab, directory: string): string[] {
  const lacksFile = results
    .flatMap(({ findings }) => findings)
    .some(({ slip, expected }) => slip === 'unwritten' && withLocalPaths(expected, lab) !== expected);
  return lacksFile && process.env.PWD !== directory
    ? ["Answer files belong in the lab's directory:", `  ${directory}`]
    : [];
}

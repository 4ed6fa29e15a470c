// Runs .ci/run in a copy, with stand-ins for npm and for the programs that it would install.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';

/** The run with the proofs has the report in PROOFS. The smoke test ends after it, with the status in SMOKE. */
const npm = `#!/bin/bash
report='{"numPassedTests": 10, "numFailedTests": 0, "numPendingTests": 0}'
if [ "$2" = smoke ]; then
  until [ -e "$TESTS_ENDED" ]; do sleep 0.1; done
  sleep "\${DELAY:-0}"
  exit "\${SMOKE:-0}"
fi
if [[ $2 = test && $* = *' --project content --project mechanisms --tags-filter !nightly' ]]; then
  report=$PROOFS
  touch "$TESTS_ENDED"
fi
for word; do
  case $word in --outputFile.json=*) echo "$report" >"\${word#*=}" ;; esac
done
`;

const micromamba = `#!/bin/bash
[[ $* != *"\${UNAVAILABLE:-nothing}"* ]]
`;

/** Returns the summary, and the exit status. */
function runCi(report: object, variables = {}) {
  const root = mkdtempSync(join(tmpdir(), 'ci-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  for (const path of ['.ci', 'package.json']) cpSync(path, join(root, 'checkout', path), { recursive: true });

  const bin = join(root, 'bin');
  const [programs = ''] = /(?<=^debian_programs=\()[^)]+/m.exec(readFileSync('.ci/run', 'utf8')) ?? [];
  mkdirSync(bin);
  writeFileSync(join(bin, 'npm'), npm, { mode: 0o755 });
  writeFileSync(join(bin, 'micromamba'), micromamba, { mode: 0o755 });
  for (const entry of programs.split(/\s+/))
    writeFileSync(join(bin, entry.split(':')[0]!), '#!/bin/sh\nexit 1\n', { mode: 0o755 });

  const PATH = [bin, dirname(process.execPath), process.env.PATH].join(delimiter);
  const PROOFS = JSON.stringify({ numPassedTests: 10, numFailedTests: 0, numPendingTests: 0, ...report });
  const env = { ...variables, PROOFS, PATH, TESTS_ENDED: join(root, 'ended') };
  const { stdout, status } = spawnSync('bash', [join(root, 'checkout/.ci/run')], { env, encoding: 'utf8' });
  return [...stdout.split('\n').filter((line) => line !== '' && !/^(--- |\[short] )/.test(line)), status];
}

const skipTest = (fullName: string) => ({
  numPendingTests: 1,
  testResults: [{ name: '/a/test/build/fileNames.test.ts', assertionResults: [{ fullName, status: 'skipped' }] }],
});

describe.runIf(process.platform === 'linux')('.ci/run', () => {
  it('waits for every step, and counts their failures', { tags: ['nightly'] }, () => {
    expect(runCi({ numFailedTests: 1 }, { DELAY: '1', SMOKE: '1' })).toEqual([
      'failed: 1 in npm run test',
      'failed: npm run smoke --',
      'failed: npm run smoke --',
      '11 passed, 3 failed',
      1,
    ]);
  });

  it('passes with a skipped test that has a reason', () => {
    expect(runCi(skipTest('no two tracked files differ only in case'))).toEqual([
      'skipped: test/build/fileNames.test.ts > no two tracked files differ only in case (It needs a Git clone.)',
      '13 passed, 0 failed, 1 skipped',
      0,
    ]);
  });

  it('fails for any other skipped test', () => {
    expect(runCi(skipTest('another'))).toEqual([
      'skipped: test/build/fileNames.test.ts > another (not allowed)',
      'failed: tests were skipped without a reason in .ci/allowed-skips.json',
      '13 passed, 1 failed, 1 skipped',
      1,
    ]);
  });

  it('leaves out the nightly proofs, and fails for a skipped proof with any other tag', () => {
    const skipProof = (tags: string[]) => ({
      numPendingTests: 1,
      testResults: [{ name: '/a/test/a.proof.ts', assertionResults: [{ fullName: 'b', status: 'skipped', tags }] }],
    });

    expect(runCi(skipProof(['diagnoses', 'nightly']))).toEqual(['13 passed, 0 failed', 0]);
    expect(runCi(skipProof(['diagnoses']))).toEqual([
      'skipped: test/a.proof.ts > b (not allowed)',
      'failed: tests were skipped without a reason in .ci/allowed-skips.json',
      '13 passed, 1 failed, 1 skipped',
      1,
    ]);
  });

  it('fails if it cannot install the real programs', () => {
    expect(runCi({}, { UNAVAILABLE: 'etcd' })).toEqual([
      'failed: cannot install the real programs with micromamba',
      '13 passed, 1 failed',
      1,
    ]);
  });
});

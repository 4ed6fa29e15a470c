// Runs .ci/run in a copy, with stand-ins for npm and for the programs that it would install.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

/** The proofs fail, and end after all other steps. */
const npm = `#!/bin/bash
failed=0
if [ "$2" = proofs ]; then
  until [ -e "$TESTS_ENDED" ]; do sleep 0.1; done
  sleep 2
  failed=1
fi
for word; do
  case $word in --outputFile.json=*)
    echo '{"numPassedTests": 10, "numFailedTests": '$failed', "numPendingTests": 0}' >"\${word#*=}" ;;
  esac
done
if [ "$2" = test ]; then touch "$TESTS_ENDED"; fi
exit $failed
`;

it.runIf(process.platform === 'linux')('waits for the proofs, and counts their failures', () => {
  const root = mkdtempSync(join(tmpdir(), 'ci-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  for (const path of ['.ci', 'package.json']) cpSync(path, join(root, 'checkout', path), { recursive: true });

  const bin = join(root, 'bin');
  const [programs = ''] = /(?<=^debian_programs=\()[^)]+/m.exec(readFileSync('.ci/run', 'utf8')) ?? [];
  mkdirSync(bin);
  writeFileSync(join(bin, 'npm'), npm, { mode: 0o755 });
  for (const entry of [...programs.split(/\s+/), 'micromamba'])
    writeFileSync(join(bin, entry.split(':')[0]!), '#!/bin/sh\nexit 1\n', { mode: 0o755 });

  const PATH = [bin, dirname(process.execPath), process.env.PATH].join(delimiter);
  const env = { PATH, TESTS_ENDED: join(root, 'ended') };
  const { stdout, status } = spawnSync('bash', [join(root, 'checkout/.ci/run')], { env, encoding: 'utf8' });
  expect(stdout.trimEnd().split('\n').slice(-2)).toEqual(['failed: 1 in npm run proofs', '22 passed, 1 failed']);
  expect(status).toBe(1);
});

// Runs ordinary yq lines on manifests and a kubeconfig, and compares them with the real program if it is installed.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../../initialClusters.ts';
import { findRealProgram } from '../../../realPrograms.ts';

const files = join(import.meta.dirname, 'files');
const lines = readFileSync(join(import.meta.dirname, 'lines.txt'), 'utf8')
  .trimEnd()
  .split('\n');
const transcribe = (some: readonly string[]): string =>
  some.map((line) => `cat <<'EOF'\n$ ${line}\nEOF\n{ ${line}; } 2>&1 </dev/null || echo "=> $?"\n`).join('');

const cluster = new Cluster(settledClusterState('plain', '2026-11-21T01:00:00Z'));
for (const name of readdirSync(files))
  runScript(cluster, `cat > ${name} <<'EOF'\n${readFileSync(join(files, name), 'utf8')}EOF`);
const simulated = runScript(cluster, transcribe(lines)).stdout;

it('prints the recorded output', () => expect(simulated).toMatchFileSnapshot('transcript.txt'));

const yq = findRealProgram(['yq'], /mikefarah.* v4\.53\.2/);

it.skipIf(!yq || process.platform === 'win32')('prints what the real yq prints', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'yq-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(files, cwd, { recursive: true });
  const env = { PATH: `${dirname(yq!)}${delimiter}${process.env.PATH}` };
  const { stdout } = spawnSync('bash', ['-s'], { cwd, env, input: transcribe(lines), encoding: 'utf8' });

  // The real program also warns about defaults that will change.
  expect(simulated).toBe(stdout.replace(/^time=.* level=WARN .*\n/gm, ''));
});

it('reports what it does not simulate, and leaves the file alone', () => {
  const others = [
    'yq -o props kubeconfig.yaml',
    'yq -i \'.kind line_comment = "a"\' deployment.yaml; grep ^kind deployment.yaml',
    'yq -n now',
    'yq --front-matter=extract . anchors.yaml',
    "yq -n '.[5000000] = 1'",
    "echo 'a: &a [*a]' | yq -o json",
  ];
  expect(runScript(cluster, transcribe(others)).stdout).toMatchInlineSnapshot(`
    "$ yq -o props kubeconfig.yaml
    cka-lab: the format props in yq is not simulated. This is a limit of the lab.
    => 1
    $ yq -i '.kind line_comment = "a"' deployment.yaml; grep ^kind deployment.yaml
    cka-lab: this use of linecomment= in yq is not simulated. This is a limit of the lab.
    kind: Deployment   # the kind
    $ yq -n now
    cka-lab: the yq operator now is not simulated. This is a limit of the lab.
    => 1
    $ yq --front-matter=extract . anchors.yaml
    cka-lab: yq --front-matter is not simulated. This is a limit of the lab.
    => 1
    $ yq -n '.[5000000] = 1'
    cka-lab: a result of yq with more than a million values is not simulated. This is a limit of the lab.
    => 1
    $ echo 'a: &a [*a]' | yq -o json
    cka-lab: expanding an alias that contains itself is not simulated. This is a limit of the lab.
    => 1
    "
  `);
});

const nest = (levels: number): string => '['.repeat(levels) + ']'.repeat(levels);
const tooDeep = "Error: bad file '-': the document exceeds the cka-lab limit of 500 levels of nesting\n";

it.each([
  ['CR line endings', "printf '# note\\ra: 1\\rb: 2\\r' | yq .b", '2\n'],
  ['YAML with 600 levels', `echo '${nest(600)}' | yq length`, tooDeep],
  ['YAML with 5,000 levels', `echo '${nest(5000)}' | yq length`, tooDeep],
  ['JSON with 5,000 levels', `echo '${nest(5000)}' | yq -p json length`, tooDeep],
  [
    'a map that merges itself',
    "echo 'a: &a {<<: *a}' | yq .a.z",
    'cka-lab: a map that merges itself is not simulated. This is a limit of the lab.\n',
  ],
])('reads or refuses %s', (_, line, output) => {
  expect(runScript(cluster, `${line} 2>&1`).stdout).toBe(output);
});

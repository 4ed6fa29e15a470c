// Tests python3 on hosts against the output of CPython.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { Cluster } from '#cluster/index.ts';
import { runScriptOnHost } from '#practice/runner/scripts/run.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';

type Recorded = { name: string; script: string; input?: string; stdout: string; error?: string; status: number };

const cluster = new Cluster(initialClusterState('standard'), false);
const run = (line: string) => runScriptOnHost(cluster, 'controlplane', line);
const quote = (text: string) => `'${text.replaceAll("'", `'\\''`)}'`;

test.each<Recorded>(parse(readFileSync(new URL('python.yaml', import.meta.url), 'utf8')))('$name', (recorded) => {
  const { script, input = '', stdout, error = '', status } = recorded;
  const result = run(`printf %s ${quote(input)} | python3 -c ${quote(script)}`);
  expect({ ...result, stderr: result.stderr.trimEnd().split('\n').at(-1) }).toEqual({ stdout, stderr: error, status });
});

test('formats the JSON that kubectl prints', () => {
  expect(run('kubectl get service kubernetes -o jsonpath={.spec.clusterIPs} | python3 -m json.tool').stdout).toBe(
    '[\n    "10.96.0.1"\n]\n',
  );
});

test('runs an executable script, and prints its traceback', () => {
  const script = '#!/usr/bin/env python3\nimport sys\ndef main():\n    raise KeyError(sys.argv[1])\nmain()\n';
  expect(run(`printf %s ${quote(script)} > check; chmod +x check; ./check web`).stderr).toBe(
    `Traceback (most recent call last):
  File "/root/check", line 5, in <module>
    main()
  File "/root/check", line 4, in main
    raise KeyError(sys.argv[1])
KeyError: 'web'
`,
  );
});

test('names a missing standard module even if the script catches the error, but not a misspelled one', () => {
  expect(
    run(`python3 -c 'try: import jsn\nexcept ImportError: pass\ntry: import csv\nexcept ImportError: pass'`),
  ).toEqual({
    status: 0,
    stdout: '',
    stderr:
      "cka-lab: Python's csv module is not simulated. This is a limit of the lab. Only a subset of Python for short scripts is available.\n",
  });
});

test.each(['[0] * 2**25', '10 ** 10 ** 10', '"a" * 10**12'])('runs out of memory in %s', (code) => {
  expect(run(`python3 -c ${quote(code)}`).stderr).toMatch(/MemoryError\n$/);
});

// Tests how the built programs choose the Kubernetes version of the sandbox.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { node, programs } from '../../shipped/package.ts';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'release-'));
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

function run(program: keyof typeof programs, line: string, version = ''): string {
  const env = { ...process.env, CKA_LAB_HOME: home, HOME: home, CKA_LAB_KUBERNETES: version };
  const { status, stdout, stderr } = spawnSync(node, [programs[program], ...line.split(' ')], {
    env,
    encoding: 'utf8',
  });
  return `${stdout}${stderr}${status === 0 ? '' : `exit ${status}\n`}`;
}

const formatVersions = (client: string, server = client): string =>
  `Client Version: v${client}\nKustomize Version: v5.8.1\nServer Version: v${server}\n`;

it('a new sandbox has the current version and keeps it', () => {
  expect(run('kubectl', 'version')).toBe(formatVersions('1.37.2'));
  expect(run('kubectl', 'version', '1.36')).toBe(formatVersions('1.37.2'));
});

it('CKA_LAB_KUBERNETES chooses the version of a new sandbox', () => {
  expect(run('kubectl', 'version', '1.36')).toBe(formatVersions('1.36.4', '1.36.2'));
  expect(run('kubectl', 'version')).toBe(formatVersions('1.36.4', '1.36.2'));
});

it.each([
  ['cluster new', '', 'standard', '1.37'],
  ['cluster new --kubernetes v1.36', '1.37', 'standard', '1.36'],
  ['cluster new --profile plain', '', 'plain', '1.37'],
  ['cluster new --profile plain', '1.36', 'plain', '1.36'],
  ['cluster new --profile old', '', 'old', '1.36'],
  ['cluster new --profile old --kubernetes 1.36', '', 'old', '1.35'],
])('%s with CKA_LAB_KUBERNETES=%s', (line, variable, profile, version) => {
  const workers = profile === 'old' ? 'node01' : 'node01, node02';
  expect(run('cka-lab', line, variable)).toBe(
    `Created a new cluster with the ${profile} profile. Kubernetes version: ${version}.\nHosts: base, controlplane, ${workers}.\n`,
  );
  expect(run('kubectl', 'version')).toContain(`Server Version: v${version}.`);
});

it('the setting applies after the variable, and a running exam keeps its version', () => {
  const choose = (kubernetes: string): void =>
    writeFileSync(join(home, 'preferences.json'), JSON.stringify({ kubernetes }));
  choose('1.38');
  expect(run('cka-lab', 'cluster new --profile plain --yes')).toContain('Kubernetes version: 1.38.');
  expect(run('cka-lab', 'cluster new --profile plain --yes', '1.36')).toContain('Kubernetes version: 1.36.');

  choose('1.99');
  run('cka-lab', 'exam start random --domain storage --tasks 2 --seed 1 --yes');
  choose('1.38');
  const [, host] = /ssh ([\w-]+)/.exec(run('cka-lab', 'exam task 2')) ?? [];
  expect(run('cka-lab', `ssh ${host} kubectl version`)).toContain('Server Version: v1.37.');
});

it('rejects an unknown version', () => {
  const error = (program: string, text: string): string =>
    `${program}: unknown Kubernetes version ${text}. Available versions: 1.36, 1.37, 1.38, current\nexit 1\n`;
  expect(run('cka-lab', 'cluster new --kubernetes 1.35')).toBe(error('cka-lab', '"1.35" in --kubernetes'));
  expect(run('cka-lab', 'start ca-upgrade-worker', 'latest')).toBe(error('cka-lab', '"latest" in CKA_LAB_KUBERNETES'));
  expect(run('kubectl', 'get pods', '2')).toBe(error('kubectl', '"2" in CKA_LAB_KUBERNETES'));
});

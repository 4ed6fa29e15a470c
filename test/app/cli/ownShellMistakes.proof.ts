// Tests the diagnosis of work in the user's own shell, whose redirections and Helm repositories are not recorded.
// @module-tag nightly
import { expect, it, onTestFinished, vi } from 'vitest';
import { openHome } from './typedHome.ts';

const addRepository = 'helm repo add lab http://charts.lab:8080';

it.runIf(process.platform !== 'win32').each([
  [
    'an upgrade of a release',
    'gen-packaging-2-3',
    [addRepository, 'helm upgrade catalog lab/kiosk --version 0.8.0 --reuse-values --set replicaCount=3'],
  ],
  [
    'a saved output',
    'gen-packaging-3-289151',
    [
      addRepository,
      'helm template orders lab/postcard --version 1.2.0 -f team-values.yaml --set service.port=9090 > orders.yaml',
    ],
  ],
])('names the command that lacks -n in %s', (_, id, lines) => {
  vi.stubEnv('SHELL', '/bin/bash');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { type } = openHome();
  type(`cka-lab start ${id}`);
  type('cka-lab shell --native', `${lines.join('\n')}\n`);

  const [mistake] = /^Why it fails: .*?\n\n/ms.exec(type('cka-lab check')) ?? [];
  expect(`${mistake}${type('cka-lab hint')}`.replace(/\d:\d\d\b/g, '0:00')).toMatchSnapshot();
});

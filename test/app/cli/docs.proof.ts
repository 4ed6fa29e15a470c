// Tests which sections `cka-lab docs` closes, and when.
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openSession } from '#app/session/diskSessionStore.ts';
import { openHome } from './typedHome.ts';

const closedSection = 'cka-lab docs nodes --section repair-a-service';
const closedText = `Troubleshoot a NotReady node

Repair a service

Closed in tests and exams, because the real exam's documentation lacks it.
`;
const openText =
  /^Troubleshoot a NotReady node\n\nRepair a service\n\nThe real exam's documentation lacks this, so memorize it\.\n\n[\s\S]*systemctl unmask[\s\S]*at every boot\.\n$/;

it('closes a section, its excerpts and its JSON while the clock of an exam runs', { tags: ['nightly'] }, () => {
  const { type } = openHome();
  expect(type(closedSection)).toMatch(openText);
  expect(type('cka-lab docs is-enabled')).toMatch(/^ {2}nodes .* systemctl is-enabled kubelet containerd$/m);

  expect(type('cka-lab exam start a --practice')).not.toContain('Docs closes');
  expect(type(closedSection)).toBe(closedText);
  expect(type('cka-lab docs is-enabled')).toMatch(/^ {2}nodes +Troubleshoot a NotReady node$/m);
  for (const line of ['nodes', 'nodes --json', 'unmask', 'unmask --json'])
    expect(type(`cka-lab docs ${line}`)).toMatch(/^(?![\s\S]*unmask)[\s\S]*Closed in tests and exams/);

  type('cka-lab exam pause');
  expect(type(closedSection)).toMatch(openText);
});

it('closes a section in a test, also in its shell', { tags: ['nightly'] }, () => {
  const { type } = openHome();
  type('cka-lab test');
  expect(type(closedSection)).toBe(closedText);
  expect(type('cka-lab shell', `${closedSection}\n`)).toBe(closedText);

  type('cka-lab submit');
  expect(type(closedSection)).toMatch(openText);
});

it.runIf(process.platform !== 'win32')(
  'opens a section when the user has left a test, except in its shell',
  { tags: ['nightly'] },
  () => {
    vi.stubEnv('SHELL', '/bin/bash');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { home, type } = openHome();
    type('cka-lab test');

    // The app does this when it closes the test's screen.
    vi.stubEnv('CKA_LAB_HOME', join(home, 'lab'));
    openSession().reviews.recordPresence('pause');

    expect(type(closedSection)).toMatch(openText);
    expect(type('cka-lab shell --native', `${closedSection}\n`)).toContain(closedText);
    expect(type(closedSection)).toMatch(openText);
  },
);

it("ends a passage with its tasks' official page, or else with two links of its own page", () => {
  const { type } = openHome();
  const readEnd = (line: string): string => type(`cka-lab docs ${line}`).split('\n\n').at(-1) ?? '';

  expect(readEnd('resources --section resize-a-running-pod')).toMatchInlineSnapshot(`
    "On kubernetes.io, search for "resize container", and open "Resize CPU and Memory Resources assigned to
    Containers".
    https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/
    "
  `);
  expect(readEnd('kubelet --section cluster-wide-configuration')).toMatchInlineSnapshot(`
    "Docs
    Set Kubelet Parameters Via A Configuration File:
    https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/
    Configuring each kubelet in your cluster using kubeadm:
    https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/
    "
  `);
  expect(readEnd('kubelet')).toMatchInlineSnapshot(`
    "Docs
    Set Kubelet Parameters Via A Configuration File:
    https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/
    Configuring each kubelet in your cluster using kubeadm:
    https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/
    "
  `);
});

it('leads from a topic to the page of its tutorial, except in an exam', () => {
  const { type } = openHome();
  expect(type('cka-lab docs gateway')).toMatch(
    /\nTo read the tutorial on this topic, run `.* docs tutorial-gateway`\.\n$/,
  );
  expect(type('cka-lab docs tutorial-gateway')).toMatch(/^Tutorial: The Gateway API\n/);

  expect(type('cka-lab exam start gateway --tasks 1').split('\n').slice(0, 2)).toEqual([
    'New tasks: Gateways, HTTPRoutes',
    'Tasks on a topic of your choice can prove skills, but do not change your estimate.',
  ]);
  expect(type('cka-lab docs tutorial-gateway')).not.toContain('Tutorial: ');
});

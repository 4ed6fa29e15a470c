// reboot: a host's state after a reboot, next to host checks of its current state.
import { expect, it } from 'vitest';
import { classifyMistakes } from '#practice/progress/index.ts';
import { gradeScript, resultsAfter } from './fixture.ts';

const checks = `
  - id: forwarding
    kind: host
    title: Forwarding
    weight: 20
    host: node02
    conditions:
      - that: host.files[?"/etc/sysctl.d/90-forward.conf"].?lines.orValue([]).exists(l, l == "net.ipv4.ip_forward=1")
        expect: forwarding in a file
        found: '"none"'
  - id: kept
    kind: reboot
    title: Kept
    weight: 30
    host: node02
    conditions:
      - that: host.parameters["net.ipv4.ip_forward"] == "1"
        expect: forwarding
  - id: ready
    kind: reboot
    title: Ready
    weight: 30
    host: node02
    resource: nodes
    name: node02
    conditions:
      - that: object.status.conditions.exists(c, c.type == "Ready" && c.status == "True")
        expect: a node that is ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, c.status)
      - that: host.units.kubelet.active == "active"
        expect: a kubelet that runs
    kept: true
  - id: running
    kind: host
    title: Running
    weight: 20
    host: node02
    kept: true
    conditions:
      - {that: host.units.kubelet.active == "active", expect: a kubelet that runs}
`;
const prepare = ['ssh node02 rm /etc/sysctl.d/k8s.conf', 'ssh node02 reboot', 'settle'];
const notScored = 'not scored';

it.each([
  [
    'nothing',
    '',
    {
      forwarding: ['forwarding in a file: none'],
      kept: ['forwarding (after rebooting node02): 0'],
      ready: notScored,
      running: notScored,
    },
  ],
  [
    'in a file',
    'ssh node02 "echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/90-forward.conf"',
    { forwarding: 'passed', kept: 'passed', ready: 'passed', running: 'passed' },
  ],
  [
    'on another machine',
    'ssh node01 "echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/90-forward.conf"',
    {
      forwarding: ['forwarding in a file: this was done on node01 instead of node02'],
      kept: ['forwarding (after rebooting node02): 0'],
      ready: notScored,
      running: notScored,
    },
  ],
  [
    'on a machine that restarts at this moment',
    'ssh node02 "echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/90-forward.conf; sudo reboot"',
    { forwarding: 'passed', kept: 'passed', ready: 'passed', running: 'passed' },
  ],
  [
    'with a kubelet that does not start with the machine',
    `ssh node02 "echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/90-forward.conf"
ssh node02 sudo rm /etc/systemd/system/multi-user.target.wants/kubelet.service`,
    {
      forwarding: 'passed',
      kept: 'passed',
      ready: [
        'a node that is ready (after rebooting node02): Unknown',
        'a kubelet that runs (after rebooting node02): inactive',
      ],
      running: 'passed',
    },
  ],
])('%s', async (_, script, expected) => expect(await gradeScript({ checks, prepare }, script)).toEqual(expected));

it.each([
  ['right until the next reboot', 'ssh node02 sudo sysctl -w net.ipv4.ip_forward=1', ['check/host', 'reboot']],
  [
    'right on another machine',
    'ssh node01 "echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/90-forward.conf"',
    ['machine', 'check/reboot'],
  ],
])('classifies %s as a careless mistake', async (_, script, faults) =>
  expect(classifyMistakes(await resultsAfter({ checks, prepare }, script))).toEqual(faults),
);

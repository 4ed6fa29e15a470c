// The goal `control-plane-nodes`: add, replace or remove a node of a highly available control plane.

import { expectThat, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { onHost, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, taughtIn } from '../text.ts';
import { etcdctl } from './common.ts';
import {
  createNodeCheck,
  createReadyCheck,
  formatJoin,
  tokenCheck,
  tokenConstraint,
  tokenViolation,
  waitForNode,
} from './join.ts';

interface ControlPlaneSpec {
  node: string;
  /** `replace` is for a host that lost its disk, and whose etcd member is still registered. */
  action: 'add' | 'replace' | 'remove';
}

const caKey = '/etc/kubernetes/pki/ca.key';

const createMembersCheck = ({ node, action }: ControlPlaneSpec): TaskCheck => ({
  id: 'members',
  needs: ['old-member', 'joined'],
  kind: 'host',
  title: 'etcd has the required members, and all are healthy',
  why: 'etcd needs a majority of its registered members, so an unreachable member reduces its fault tolerance.',
  weight: 50,
  host: 'controlplane',
  within: 60,
  run: { members: `${etcdctl} member list | cut -d, -f3`, health: `${etcdctl} endpoint health --cluster` },
  conditions: [
    {
      that: `size(members.stdout.trim().split("\\n")) == ${action === 'remove' ? 2 : 3} && members.stdout.contains("${node}") == ${action !== 'remove'}`,
      expect: action === 'remove' ? 'only the other two members' : 'three members',
      found: 'members.stdout.trim().split("\\n").map(name, name.trim())',
    },
    expectThat('health.status == 0', 'only healthy members', 'at least one member is unhealthy'),
  ],
});

/** The new member has the same name, but is healthy. */
const createOldMemberCheck = (node: string): TaskCheck => ({
  id: 'old-member',
  kind: 'host',
  title: 'The failed member is removed',
  why: 'A failed member still counts toward the quorum, and keeps its host from joining again.',
  weight: 25,
  host: 'controlplane',
  within: 60,
  run: { members: `${etcdctl} member list`, health: `${etcdctl} endpoint health --cluster` },
  conditions: [
    {
      that: `members.status == 0 && (!members.stdout.contains("${node}") || health.status == 0)`,
      expect: 'no failed member',
      found: `members.status == 0 ? "the unhealthy member ${node}" : "etcd does not respond"`,
    },
  ],
});

const showMembers = withOutput(onHost('controlplane', `sudo ${etcdctl} member list`), '^(\\w+, \\w+, \\w+),');

function addControlPlaneNode(spec: ControlPlaneSpec): Subtask {
  const { node, action } = spec;
  const removeMember =
    action === 'replace' &&
    script(
      stepComment(
        'Remove the failed member and its Node',
        'kubeadm refuses to join while etcd has an unhealthy member. `member remove` takes the ID from the first column.',
      ),
      showMembers,
      `member=$(ssh controlplane "sudo ${etcdctl} member list" | grep ${node} | cut -d, -f1)`,
      `ssh controlplane "sudo ${etcdctl} member remove $member"`,
      onHost('controlplane', `kubectl delete node ${node}`),
    );
  const join = script(
    stepComment(
      'Upload the certificates',
      'A control plane node needs the CA keys. This stores them in an encrypted Secret, and prints the key on its last line.',
    ),
    'key=$(ssh controlplane "sudo kubeadm init phase upload-certs --upload-certs 2>&1 | tail -n 1")',
    stepComment('Join the host', 'Add `--control-plane` and the key to the join command of a worker node.'),
    formatJoin(node, ' --control-plane --certificate-key $key'),
  );
  return {
    id: 'join',
    steps: [
      action === 'replace' &&
        taughtIn(
          'high-availability#remove-a-control-plane-node',
          gradedBy('Remove the failed member from the etcd cluster.', 'old-member'),
        ),
      gradedBy(`Join ${code(node)} to the cluster as a control plane node with its own etcd member.`, 'joined'),
      taughtIn(
        'high-availability#check-members-and-leaders',
        gradedBy(
          'Ensure that the node is `Ready` and not cordoned, and that etcd has three healthy members.',
          'ready',
          'members',
        ),
      ),
    ],
    passage: 'high-availability#add-a-control-plane-node',
    checks: [
      action === 'replace' && createOldMemberCheck(node),
      { ...createNodeCheck(node, true), needs: ['old-member'] },
      { ...createReadyCheck(node), needs: ['*'] },
      createMembersCheck(spec),
    ],
    run: script(removeMember, join, waitForNode(node)),
    wrong: [
      taskScript(
        'worker',
        'You joined the host as a worker node, which adds no redundancy.',
        removeMember,
        formatJoin(node),
      ),
      spareScript('old-member', `kubectl delete node ${node}`),
      spareScript('ready', removeMember, join, waitForNode(node), `kubectl cordon ${node}`),
    ],
    breaks: { worker: ['joined'] },
    hint: '`kubeadm init phase upload-certs --upload-certs` prints the key for `--certificate-key`.',
    explanation:
      'With stacked etcd, each control plane node runs an API server and an etcd member. etcd needs a majority of its registered members, so three members tolerate one failure, and two tolerate none.',
  };
}

const solveRemoval = (drain: string, reset: string, remove: string): string =>
  script(
    stepComment('Drain the node'),
    drain,
    stepComment('Reset the host', 'This also removes its etcd member, its static Pod manifests and its certificates.'),
    reset,
    stepComment('Delete the Node object', '`kubeadm reset` does not do this.'),
    remove,
  );

function removeControlPlaneNode(spec: ControlPlaneSpec): Subtask {
  const { node } = spec;
  const drain = `kubectl drain ${node} --ignore-daemonsets`;
  const reset = onHost(node, 'sudo kubeadm reset --force 2>&1');
  const remove = `kubectl delete node ${node}`;
  return {
    id: 'remove',
    breaks: { 'no-reset': ['all'] },
    steps: [
      `Remove the node ${code(node)} from the cluster, including its etcd member.`,
      gradedBy('Ensure that the host no longer has the static Pod manifests or the CA key of the cluster.', 'host'),
    ],
    passage: 'high-availability#remove-a-control-plane-node',
    checks: [
      createMembersCheck(spec),
      {
        id: 'node',
        kind: 'absent',
        goal: true,
        title: 'The Node object is deleted',
        why: '`kubeadm reset` cleans up the host, but does not delete its Node object.',
        weight: 25,
        resource: 'nodes',
        name: node,
        expect: `no node ${node}`,
      },
      {
        id: 'host',
        kind: 'host',
        title: 'The host is reset',
        why: 'The CA key on a retired host can sign credentials for the cluster.',
        weight: 25,
        host: node,
        remember: [caKey],
        conditions: [
          {
            that: `host.files.filter(p, p.matches("^/etc/kubernetes/manifests/[^.]") || host.files[p].?text.orValue("") == old["${caKey}"].text) == []`,
            expect: 'no static Pod manifests and no CA key',
          },
        ],
      },
    ],
    run: solveRemoval(drain, reset, remove),
    verify: script(onHost(node, 'sudo ls -R /etc/kubernetes')),
    wrong: [
      taskScript('no-reset', 'You deleted only the Node object, which leaves the etcd member.', drain, remove),
      taskScript('no-delete', 'You reset the host, but left the Node object.', drain, reset),
    ],
    hint: '`kubeadm reset` on a control plane node also removes its etcd member.',
    explanation:
      'If you delete only the Node object, etcd still counts the member toward its majority, and the host keeps the CA key.',
  };
}

function buildControlPlaneTask(spec: ControlPlaneSpec): TaskContent {
  const { node, action } = spec;
  const isRemoval = action === 'remove';
  const context = {
    add: `The cluster has two control plane nodes with stacked etcd. The host ${code(node)} has a container runtime and the Kubernetes packages installed.`,
    replace:
      `The cluster has three control plane nodes with stacked etcd. ` +
      `${code(node)} lost its disk, and has been reinstalled with a container runtime and the Kubernetes packages. ` +
      `Its old Node object and etcd member are still registered.`,
    remove: `The cluster has three control plane nodes with stacked etcd. The hardware of ${code(node)} is being retired.`,
  }[action];
  const reset =
    action === 'add'
      ? 'kubeadm reset --force'
      : 'kubeadm reset --force --skip-phases remove-etcd-member && rm -rf /var/lib/etcd';
  return composeTask([isRemoval ? removeControlPlaneNode(spec) : addControlPlaneNode(spec)], {
    profile: 'ha',
    verify: script(
      stepComment('Verify the nodes and the etcd members'),
      withOutput(onHost('controlplane', 'kubectl get nodes'), tableColumns('STATUS', 'ROLES')),
      showMembers,
      !isRemoval &&
        withOutput(onHost('controlplane', `sudo ${etcdctl} endpoint health --cluster 2>&1`), '^(\\S+ is healthy)'),
    ),
    host: 'controlplane',
    hosts: [node],
    context: [context],
    constraints: [!isRemoval && tokenConstraint],
    docs: [
      isRemoval
        ? kubernetesDocs('kubeadm reset', 'reference/setup-tools/kubeadm/kubeadm-reset', 'kubeadm reset')
        : kubernetesDocs(
            'Creating Highly Available Clusters with kubeadm',
            'setup/production-environment/tools/kubeadm/high-availability',
            'kubeadm high availability',
          ),
    ],
    hints: [
      gradedBy(
        '`etcdctl member list` shows the members. It needs the certificates in `/etc/kubernetes/pki/etcd`.',
        'old-member',
        'members',
      ),
    ],
    prepare: isRemoval
      ? ['settle']
      : [
          `kubectl drain ${node} --ignore-daemonsets`,
          onHost(node, reset),
          action === 'add' && `kubectl delete node ${node}`,
          'sleep 120',
        ],
    checks: [!isRemoval && tokenCheck],
    violations: [!isRemoval && tokenViolation],
  });
}

export const controlPlaneNodesGoal = defineGoal<ControlPlaneSpec>({
  id: 'control-plane-nodes',
  levels: [2, 3],
  draw(draw, level) {
    const node = draw.pick(['controlplane2', 'controlplane3']);
    const step = draw.pick(['add', 'add', 'remove']);
    return { node, action: level === 3 || draw.chance(0.2) ? 'replace' : step };
  },
  outline: ({ action }) => ({
    title: `${{ add: 'Add', replace: 'Replace', remove: 'Remove' }[action]} a control plane node`,
    skills: ['high-availability', 'kubeadm'],
    minutes: { add: 8, replace: 11, remove: 5 }[action],
    shape: [action],
  }),
  build: buildControlPlaneTask,
});

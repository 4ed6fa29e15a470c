// Tests that large files fill a host's disk and that the kubelet reclaims space.
import { expect, it } from 'vitest';
import { expectMasked } from '../../masks.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const condition = `kubectl get node node01 -o jsonpath='{.status.conditions[?(@.type=="DiskPressure")].reason}{" "}{.spec.taints[*].key}{"\\n"}'`;
const onNode01 = `--image=nginx --overrides='{"spec":{"nodeName":"node01"}}'`;

async function expectScreens(
  user: TerminalDriver,
  ...lines: readonly (readonly [line: string, screen: string])[]
): Promise<void> {
  for (const [line, screen] of lines)
    expectMasked(await user.type(line)).toBe(`${user.terminal.prompt}${line}\n${screen}`);
}

it('tracks the size of large files without storing their contents', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('ssh node01');
  await expectScreens(
    user,
    ['fallocate -l 20G big', 'fallocate: fallocate failed: No space left on device\n'],
    [
      'fallocate -l 10G big; ls -sh big; du -h big; df -h / | tail -n 1',
      '10G big\n10G\tbig\n/dev/vda1        19G   14G  5.2G  72% /\n',
    ],
    ['cp big other', "cp: cannot create regular file 'other': No space left on device\n"],
    [
      'rm other; truncate -s 50G hollow; ls -sh hollow; stat -c %s hollow; df -h / | tail -n 1',
      '0 hollow\n53687091200\n/dev/vda1        19G   14G  5.2G  72% /\n',
    ],
    [
      'dd if=/dev/zero of=full bs=1M status=none; df -h / | tail -n 1',
      "dd: error writing 'full': No space left on device\n/dev/vda1        19G   19G     0 100% /\n",
    ],
    ['truncate -s 0 full; mv big moved; rm moved; df -h / | tail -n 1', '/dev/vda1        19G  3.2G   16G  18% /\n'],
  );
  expect(JSON.stringify(user.cluster.state).length).toBeLessThan(20_000_000);
});

it('reports DiskPressure, evicts Pods one at a time, and rejects Pods until the transition period ends', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  for (const name of ['one', 'two']) await user.type(`kubectl run ${name} ${onNode01}`);
  await user.type('sleep 20; ssh node01 sudo fallocate -l 14G /var/log/big');
  const evicted =
    'The node was low on resource: ephemeral-storage. Threshold quantity: 1968255796, available: <usage>. Container one was using <usage>, request is 0, has larger consumption of ephemeral-storage. ';
  await expectScreens(
    user,
    [condition, 'KubeletHasDiskPressure node.kubernetes.io/disk-pressure\n'],
    [
      `sleep 10; kubectl get pod one -o jsonpath='{.status.phase} {.status.reason}: {.status.message}{"\\n"}'`,
      `Failed Evicted: ${evicted}\n`,
    ],
    ["kubectl get pod two -o jsonpath='{.status.reason}'", 'Evicted'],
    // System-critical Pods are not evicted.
    [
      "kubectl get pods -A --field-selector spec.nodeName=node01,status.phase=Running --no-headers | awk '{print $1}' | sort -u",
      'kube-flannel\nkube-system\n',
    ],
    [
      `kubectl run three ${onNode01}; sleep 2; kubectl get pod three -o jsonpath='{.status.message}{"\\n"}'`,
      'pod/three created\nPod was rejected: The node had condition: [DiskPressure]. \n',
    ],
    [
      "kubectl get events | grep node/ | awk '{print $2, $3}' | sort -u",
      'Normal NodeHasDiskPressure\nWarning EvictionThresholdMet\n',
    ],
    [
      `ssh node01 sudo rm /var/log/big; sleep 290; ${condition}`,
      'KubeletHasDiskPressure node.kubernetes.io/disk-pressure\n',
    ],
    [`sleep 15; ${condition}`, 'KubeletHasNoDiskPressure \n'],
  );
});

// Flags and columns of systemctl, journalctl and iptables have their effect, and the programs that tasks name exist.
import { describe, expect, it } from 'vitest';
import { rootShell } from './rootShell.ts';

describe('systemctl', () => {
  it('lists, stops and masks swap units', async () => {
    const run = await rootShell('bare', 'n2');
    expect(await run('systemctl list-units --type=swap --no-legend')).toBe(
      'swap.img.swap loaded active active /swap.img\n',
    );
    expect(await run('systemctl -t service --no-legend | grep -c swap; systemctl -t socket --no-legend')).toBe('0\n');
    expect(await run('systemctl -q mask --now swap.img.swap; swapon --show; systemctl is-active swap.img.swap')).toBe(
      'inactive\n',
    );
    await run('reboot');
    expect(await run('sleep 90; ssh n2 swapon --show')).toBe('');
  });

  it('expands patterns, sends signals, and rejects what it cannot honor', async () => {
    const run = await rootShell('standard', 'node01');
    expect(await run("systemctl kill -s KILL kubelet; systemctl is-active 'kube*'")).toBe('activating\n');
    expect(await run('systemctl status kubelet -o cat -n 1 | tail -n 1')).toBe(
      "kubelet.service: Failed with result 'signal'.\n",
    );
    expect(await run('systemctl -t nope')).toBe(
      "Unknown unit type or load state 'nope'.\nUse -t help to see a list of allowed values.\n",
    );
    expect(await run('systemctl enable --runtime kubelet')).toBe(
      'cka-lab: "systemctl --runtime" is not simulated. This is a limit of the lab.\n',
    );
  });
});

it('journalctl filters and formats entries', async () => {
  const run = await rootShell('standard', 'node01');
  const shape = "-n 1 | sed 's/[0-9]/0/g'";
  const message = "kubelet.service: Failed with result 'signal'.\n";
  await run('systemctl kill -s KILL kubelet');
  expect(
    await run(
      'journalctl -t kubelet -o json | jq -r .SYSLOG_IDENTIFIER | sort -u; journalctl _PID=1 -o json | jq -r ._COMM | sort -u',
    ),
  ).toBe('kubelet\nsystemd\n');
  expect(await run(`journalctl -u 'kube*' --no-hostname ${shape}`)).toBe(`Mar 00 00:00:00 systemd[0]: ${message}`);
  expect(await run(`journalctl -o short-precise ${shape}`)).toBe(
    `Mar 00 00:00:00.000000 node00 systemd[0]: ${message}`,
  );
  expect(await run(`journalctl -b 1 -o short-full ${shape}`)).toBe(
    `Mon 0000-00-00 00:00:00 UTC node00 systemd[0]: ${message}`,
  );
  expect(await run('journalctl -p info..info -o json | jq -r .PRIORITY | sort -u')).toBe('6\n');
  expect(await run(`tail /var/log/syslog ${shape}`)).toBe(
    `0000-00-00T00:00:00.000000+00:00 node00 systemd[0]: ${message}`,
  );
});

describe('iptables', () => {
  it('counts the packets that a rule matches', async () => {
    const run = await rootShell('standard', 'node01');
    const counters = "iptables -nvL OUTPUT | awk '/dpt:/ {print $1, $2}'";
    await run(
      'iptables -I OUTPUT -p tcp --dport 1 -j DROP; iptables -I OUTPUT -p tcp --dport 10250 -j REJECT; curl -sk https://node02:10250; curl -sk https://node02:10250',
    );
    expect(await run(counters)).toBe('2 120\n0 0\n');
    expect(await run('iptables-save -c -t filter | grep "dport 10250"')).toBe(
      '[2:120] -A OUTPUT -p tcp -m tcp --dport 10250 -j REJECT --reject-with icmp-port-unreachable\n',
    );
    expect(await run(`iptables -C OUTPUT -p tcp --dport 10250 -j REJECT && iptables -Z && ${counters}`)).toBe(
      '0 0\n0 0\n',
    );
  });

  it('finds a rule regardless of option order, and replaces or deletes the numbered rule', async () => {
    const run = await rootShell('standard', 'node01');
    const reordered = 'T -j DROP -p tcp --dport 80 -s 10.1.1.1';
    await run('iptables -N T; iptables -A T -s 10.1.1.1 -p tcp --dport 80 -j DROP');
    expect(await run(`iptables -C ${reordered} && iptables -D ${reordered} && iptables -S T`)).toBe('-N T\n');
    await run(`iptables -A T -j DROP; iptables -A ${reordered}; iptables -A T -j DROP`);
    expect(await run('iptables -R T 2 -j ACCEPT; iptables -D T 3; iptables -S T')).toBe(
      '-N T\n-A T -j DROP\n-A T -j ACCEPT\n',
    );
  });

  it('flushes the nat table for good only when kube-proxy is not running', async () => {
    const run = await rootShell('standard', 'node01');
    const count = "iptables -t nat -S | grep -c '^-N KUBE-SERVICES'";
    expect(await run(`iptables -t nat -F && ${count}`)).toBe('1\n');
    expect(
      await run(
        `kubeadm reset -f &> /dev/null; ${count}; iptables -F && iptables -t nat -F && iptables -t mangle -F && iptables -X && ${count}`,
      ),
    ).toBe('1\n0\n');
  });
});

it('kube-proxy reports ipvs mode, and ipvsadm lists the Services', async () => {
  const run = await rootShell('standard', 'controlplane');
  await run(
    `kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/mode: iptables/mode: ipvs/' | kubectl replace -f -; kubectl -n kube-system rollout restart ds kube-proxy; sleep 90`,
  );
  expect(await run(`kubectl -n kube-system logs ds/kube-proxy 2> /dev/null | grep Proxier | cut -d'"' -f2`)).toBe(
    'Using ipvs Proxier\n',
  );
  expect(await run("ipvsadm -Ln | grep -A1 '10.96.0.1:443' | xargs")).toBe(
    'TCP 10.96.0.1:443 rr -> 172.30.1.2:6443 Masq 1 0 0\n',
  );
});

it('docker exists once it is installed', async () => {
  const run = await rootShell('bare', 'n2');
  expect(await run('docker; apt-get install -y docker-ce > /dev/null; docker --version')).toBe(
    '-bash: docker: command not found\ncka-lab: docker is not simulated. This is a limit of the lab. Use crictl, ctr or nerdctl on a node. Images cannot be built.\nDocker version 29.1.3, build f52814d\n',
  );
  expect(await run('docker ps -q; systemctl stop docker; docker ps')).toBe(
    'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n',
  );
});

it('crontab stores a valid table, and /etc/sysctl.conf can be edited', async () => {
  const run = await rootShell('standard', 'node01');
  expect(await run("crontab -l; echo '*/5 * * * mon-fri date' | crontab -; crontab -l")).toBe(
    'no crontab for root\n*/5 * * * mon-fri date\n',
  );
  expect(await run("echo '0 24 * * * date' | crontab -")).toBe(
    '"-":0: bad hour\nerrors in crontab file, can\'t install.\n',
  );
  expect(await run("sed -i 's/^#net.ipv4/net.ipv4/' /etc/sysctl.conf; sysctl -p")).toBe('net.ipv4.ip_forward = 1\n');
});

it('nerdctl logs --tail prints the whole log if it is shorter than the limit', async () => {
  const run = await rootShell('standard', 'controlplane');
  await run(
    `kubectl run three --image=busybox --overrides='{"spec":{"nodeName":"controlplane"}}' -- sh -c 'seq 3; sleep 999'; sleep 30`,
  );
  const logs = 'nerdctl -n k8s.io logs k8s://default/three/three --tail';
  expect(await run(`${logs} 4; ${logs} 1`)).toBe('1\n2\n3\n3\n');
});

it('kubeadm rejects a certificate key that is not 32 bytes long', async () => {
  const run = await rootShell('standard', 'controlplane');
  for (const size of [16, 24]) {
    const key = 'ab'.repeat(size);
    expect(
      await run(
        `kubeadm init phase upload-certs --upload-certs --certificate-key ${key} 2>&1 | grep -o 'certificateKey.*'`,
      ),
    ).toBe(
      `certificateKey: Invalid value: "${key}": invalid certificate key size ${size}, the key must be an AES key of size 32\n`,
    );
  }
});

it('suggests `cka-lab why` for `why`', async () => {
  const run = await rootShell('bare', 'n2');
  expect(await run('why')).toBe('-bash: why: command not found\ncka-lab: To trace a failure, run "cka-lab why".\n');
});

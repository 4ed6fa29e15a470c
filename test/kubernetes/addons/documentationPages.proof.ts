// Follows the steps of pages on kubernetes.io that depend on more than the API server.
import { expect, test } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const examples = 'https://k8s.io/examples';

/** Runs the setup commands as root on the control plane node, and returns a function that runs lines and returns their output. */
async function prepare(...setup: string[]): Promise<(...lines: string[]) => Promise<string>> {
  const driver = new TerminalDriver(initialClusterState('standard'));
  await driver.session(['ssh controlplane', 'sudo -i', ...setup]);
  return async (...lines) => {
    let output = '';
    for (const line of lines)
      output += (await driver.type(line)).slice(driver.terminal.prompt.length + line.length + 1);
    return output;
  };
}

test('a server sees the files of a sidecar container', async () => {
  const run = await prepare(
    'kubectl create configmap color --from-literal=color=blue',
    `kubectl apply -f ${examples}/deployments/deployment-with-configmap-and-sidecar-container.yaml; sleep 30`,
  );
  expect(await run('curl -s $(kubectl get pod -o jsonpath={.items[0].status.podIP}) | cut -c30-')).toBe(
    'My preferred color is blue\n',
  );
});

test('containers that share a process namespace can signal each other and read each other’s files', async () => {
  const run = await prepare(`kubectl apply -f ${examples}/pods/share-process-namespace.yaml; sleep 20`);
  const shell = (line: string): string => `kubectl exec nginx -c shell -- sh -c '${line}'`;
  const workers = shell('pgrep -f "^nginx: worker" | xargs');
  const master = '$(pgrep -f "^nginx: master")';
  expect(
    await run(
      workers,
      shell(`kill -HUP ${master}`),
      workers,
      shell(
        `grep worker_processes /proc/${master}/root/etc/nginx/nginx.conf; ls /proc/${master}/root/etc/nginx/conf.d /proc/self/root/etc/passwd`,
      ),
    ),
  ).toMatchInlineSnapshot(`
    "43 44
    60 61
    worker_processes  auto;
    /proc/self/root/etc/passwd

    /proc/15/root/etc/nginx/conf.d:
    default.conf
    "
  `);
});

test('a Pod on the host network captures the traffic of the node', async () => {
  const run = await prepare(
    `kubectl run dump --restart=Never --image=nicolaka/netshoot --overrides='{"spec":{"hostNetwork":true,"nodeName":"node01"}}' -- tcpdump -nt -c1 icmp`,
    'sleep 20; ping -c1 node01; sleep 5',
  );
  expect(await run('kubectl logs dump')).toMatchInlineSnapshot(`
    "tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on eth0, link-type EN10MB (Ethernet), snapshot length 262144 bytes
    IP 172.30.1.2 > 172.30.2.2: ICMP echo request, id 59624, seq 1, length 64
    1 packet captured
    2 packets received by filter
    0 packets dropped by kernel
    "
  `);
});

test('images have what their pages use', async () => {
  const paths = ['image-volumes', 'inject/envars', 'security/security-context-5'].map((path) => `pods/${path}`);
  const run = await prepare(
    `kubectl apply ${[...paths, 'application/mongodb/mongo-deployment'].map((path) => `-f ${examples}/${path}.yaml`).join(' ')}; sleep 30`,
  );
  expect(
    await run(
      'kubectl exec image-volume -- cat /volume/dir/file /volume/file',
      'kubectl exec envar-demo -- printenv DEMO_GREETING',
      'kubectl exec security-context-demo -- id -G',
      'kubectl exec security-context-demo -- ps | head -2',
      'kubectl exec deploy/mongo -- mongosh --eval "db.runCommand( { ping: 1 } )"',
      'kubectl exec deploy/mongo -- mongosh --port 1 --eval "show dbs"',
    ),
  ).toMatchInlineSnapshot(`
    "1
    2
    Hello from the environment
    3000 4000 50000
    PID   USER     TIME  COMMAND
        1 user-def  0:00 sleep 1h
    { ok: 1 }
    MongoNetworkError: connect ECONNREFUSED 127.0.0.1:1
    command terminated with exit code 1
    "
  `);
});

test('MySQL replicas serve the data of the primary and reject writes', { tags: ['nightly'] }, async () => {
  const run = await prepare(
    `for name in configmap services statefulset; do kubectl apply -f ${examples}/application/mysql/mysql-$name.yaml; done; sleep 100`,
  );
  const exec = (ordinal: number, command: string): string => `kubectl exec mysql-${ordinal} -c mysql -- ${command}`;
  expect(
    await run(
      exec(
        0,
        `mysql -e "CREATE DATABASE test; CREATE TABLE test.messages (message VARCHAR(250)); INSERT INTO test.messages VALUES ('hello')"`,
      ),
      exec(2, 'mysql -e "SELECT @@server_id, message FROM test.messages"'),
      exec(2, 'mysql -e "DELETE FROM test.messages"'),
      `${exec(2, 'mv /usr/bin/mysql /usr/bin/mysql.off')}; sleep 10; kubectl get pods | cut -c-25`,
      `${exec(2, 'mv /usr/bin/mysql.off /usr/bin/mysql')}; sleep 10; kubectl get pods | cut -c-25`,
    ),
  ).toMatchInlineSnapshot(`
    "@@server_id	message
    102	hello
    ERROR 1290 (HY000) at line 1: The MySQL server is running with the --super-read-only option so it cannot execute this statement
    command terminated with exit code 1
    NAME      READY   STATUS 
    mysql-0   2/2     Running
    mysql-1   2/2     Running
    mysql-2   1/2     Running
    NAME      READY   STATUS 
    mysql-0   2/2     Running
    mysql-1   2/2     Running
    mysql-2   2/2     Running
    "
  `);
});

test('the DNS autoscaler follows its ConfigMap', async () => {
  const run = await prepare(
    `curl -s ${examples}/admin/dns/dns-horizontal-autoscaler.yaml | sed 's#<SCALE_TARGET>#Deployment/coredns#' | kubectl apply -f -; sleep 20`,
  );
  const configure = (data: string): string =>
    `kubectl -n kube-system patch cm kube-dns-autoscaler -p '{"data":${data}}'; sleep 11; kubectl -n kube-system get deploy coredns -o jsonpath='{.spec.replicas}{"\\n"}'`;
  expect(
    await run(
      `kubectl -n kube-system get cm kube-dns-autoscaler -o jsonpath='{.data.linear}{"\\n"}'`,
      configure('{"linear":"{\\"nodesPerReplica\\":1}"}'),
      configure('{"linear":"{"}'),
      configure('{"linear":null,"ladder":"{\\"coresToReplicas\\":[[1,1],[6,4],[64,9]]}"}'),
    ),
  ).toMatchInlineSnapshot(`
    "{"coresPerReplica":256,"nodesPerReplica":16,"preventSinglePointFailure":true,"includeUnschedulableNodes":true}
    configmap/kube-dns-autoscaler patched
    3
    configmap/kube-dns-autoscaler patched
    3
    configmap/kube-dns-autoscaler patched
    4
    "
  `);
});

test('the kubelet serves log files, and the journal if queries are enabled', async () => {
  const run = await prepare('echo hello > /var/log/app.log');
  const logs = (rest: string): string => `kubectl get --raw "/api/v1/nodes/controlplane/proxy/logs/${rest}"`;
  expect(
    await run(
      logs('app.log'),
      `${logs('?query=kubelet')} | grep app.log`,
      'echo "enableSystemLogQuery: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 5',
      logs('?query=kubelet&pattern=Started kubelet.service&tailLines=1'.replace(' ', '%20')),
      logs('?query=/app.log'),
      logs('?query=/../../etc/passwd'),
    ),
  ).toMatchInlineSnapshot(`
    "hello
    <a href="app.log">app.log</a>
    Mar 02 10:00:00.000000 controlplane systemd[1]: Started kubelet.service - kubelet: The Kubernetes Node Agent.
    hello

    log not found for /../../etc/passwd
    "
  `);
});

test('a streaming sidecar logs each line once, however often its log is read', async () => {
  const run = await prepare(
    `kubectl apply -f ${examples}/admin/logging/two-files-counter-pod-streaming-sidecar.yaml; sleep 15`,
  );
  const read = 'sleep 3; kubectl logs counter count-log-1 | grep -o "^[0-9]*"';
  await run(read, read);
  const numbers = (await run(read)).trim().split('\n').map(Number);
  expect(numbers.length).toBeGreaterThan(10);
  expect(numbers).toEqual(numbers.map((_, index) => numbers[0]! + index));
});

test('a container without limits gets those of its Pod', async () => {
  const run = await prepare(
    `kubectl run hog --image=polinux/stress --restart=Never --overrides='{"spec":{"resources":{"limits":{"memory":"100Mi"}}}}' --command -- stress --vm 1 --vm-bytes 250M; sleep 20`,
  );
  expect(await run('kubectl get pod hog')).toContain('OOMKilled');
});

test('kubectl proxy passes on the content type of a patch', async () => {
  const run = await prepare('kubectl proxy &', 'sleep 1');
  const patch = '[{"op": "add", "path": "/status/capacity/example.com~1dongle", "value": "4"}]';
  expect(
    await run(
      `curl -s -H 'Content-Type: application/json-patch+json' -X PATCH -d '${patch}' localhost:8001/api/v1/nodes/node01/status | grep -m1 -o '"example.com/dongle": "4"'`,
    ),
  ).toBe('"example.com/dongle": "4"\n');
});

test('chmod accepts a mode that starts with a hyphen', async () => {
  const run = await prepare('touch plugin; chmod 755 plugin');
  expect(await run('chmod -x plugin; stat -c %a plugin')).toBe('644\n');
});

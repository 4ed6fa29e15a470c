// The exact messages with which components and kubeadm reject a file.
import { describe, expect, it } from 'vitest';
import { auditPolicy, encryptionConfig, staticPod } from './samples.ts';
import { User } from './user.ts';

const manifests = '/etc/kubernetes/manifests';
const file = '/etc/kubernetes/pki/file.yaml';
const addFlag = (component: string, flag: string): string =>
  `sed -i 's|^    - ${component}$|&\\n    - ${flag}|' ${manifests}/${component}.yaml; sleep 30`;
const lastLogLine = (container: string): string =>
  `crictl logs $(crictl ps -aq --name ${container} | head -n 1) 2>&1 | tail -n 1 | cut -d] -f2-`;

describe('kube-apiserver', () => {
  const encryption = `--encryption-provider-config=${file}`;
  it.each([
    [
      encryption,
      encryptionConfig.replace(/secret: .*/, 'secret: <BASE 64 ENCODED SECRET>'),
      'error while parsing file: resources[0].providers[0].aescbc.keys[0].secret: Invalid value: "REDACTED": secrets must be base64 encoded',
    ],
    [
      encryption,
      encryptionConfig.replace('          keys', '        keys'),
      `error while parsing file: error decoding encryption provider configuration file "${file}": strict decoding error: unknown field "resources[0].providers[0].keys"`,
    ],
    [
      `--audit-policy-file=${file}`,
      auditPolicy.replace('Metadata', 'metadata'),
      `loading audit policy file: rules[0].level: Unsupported value: "metadata": supported values: "None", "Metadata", "Request", "RequestResponse": from file ${file}`,
    ],
    // The file exists on the node, but its directory is not mounted into the container.
    [
      '--audit-policy-file=/etc/hostname.yaml',
      auditPolicy,
      'loading audit policy file: failed to read file path "/etc/hostname.yaml": open /etc/hostname.yaml: no such file or directory',
    ],
  ])('exits with %s and an invalid file (%#)', (flag, text, error) => {
    const user = new User();
    user.write(flag.split('=')[1] as string, text);
    expect(user.output(`${addFlag('kube-apiserver', flag)}; ${lastLogLine('kube-apiserver')}`)).toBe(
      ` "command failed" err=${JSON.stringify(error)}\n`,
    );
  });

  it('cannot read Secrets after their key has changed, and serves everything else', () => {
    const user = new User();
    user.write(file, encryptionConfig);
    user.succeed(`${addFlag('kube-apiserver', encryption)}; kubectl create secret generic db --from-literal=a=b`);
    user.write(file, encryptionConfig.replace(/secret: .*/, 'secret: dGhpcyBpcyBwYXNzd29yZA=='));
    user.succeed(
      'crictl rm -f $(crictl ps -q --name kube-apiserver) $(crictl ps -q --name kube-controller-manager); sleep 40',
    );
    user.reload();
    expect(user.output('kubectl get secret db; kubectl run web --image=nginx')).toBe(
      'Error from server (InternalError): Internal error occurred: unable to transform key "/registry/secrets/default/db": invalid padding on input\npod/web created\n',
    );
  });
});

it('a full etcd can be repaired, and the mirror Pod is created afterwards', () => {
  const user = new User();
  user.succeed(`${addFlag('etcd', '--quota-backend-bytes=200000')}; kubectl create configmap probe; true`);
  expect(
    user.output(`sed -i /quota-backend-bytes/d ${manifests}/etcd.yaml; sleep 60; crictl ps -q --name etcd | wc -l`),
  ).toBe('1\n');
  user.succeed(
    'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key alarm disarm; sleep 60',
  );
  expect(
    user.output(
      'kubectl -n kube-system get pod etcd-controlplane -o yaml | grep -c quota-backend-bytes; kubectl create configmap after',
    ),
  ).toBe('0\nconfigmap/after created\n');
});

it('etcd exits if its database is not a database, and starts again when the file is restored', () => {
  const user = new User();
  const database = '/var/lib/etcd/member/snap/db';
  user.succeed(
    `mv ${manifests}/etcd.yaml /root; sleep 10; cp ${database} /root/db; echo text > ${database}; mv /root/etcd.yaml ${manifests}; sleep 20`,
  );
  expect(user.output(lastLogLine('etcd'))).toBe('panic: failed to open database\n');
  expect(user.output(`cp /root/db ${database}; sleep 120; kubectl get nodes -o name`)).toBe(
    'node/controlplane\nnode/node01\nnode/node02\n',
  );
});

describe('static Pods', () => {
  const path = `${manifests}/a.yaml`;
  const unparsable = (reason: string): string => `${path}: couldn't parse as pod(${reason}), please check config file`;

  it.each([
    ['', unparsable("Object 'Kind' is missing in 'null'")],
    [
      'apiVersion: apps/v1\nkind: Deployment\n',
      unparsable(
        'no kind "Deployment" is registered for version "apps/v1" in scheme "pkg/api/legacyscheme/scheme.go:30"',
      ),
    ],
    [
      `${staticPod}      command: [sleep, 1000]\n`,
      unparsable('json: cannot unmarshal number into Go struct field Container.spec.containers.command of type string'),
    ],
    [staticPod.replace('  name: web\n', ''), 'invalid pod: name is needed for the pod'],
    [
      `${staticPod}      volumeMounts: [{name: data, mountPath: /data}]\n`,
      'invalid pod: [spec.containers[0].volumeMounts[0].name: Not found: "data"]',
    ],
    [`${staticPod}      envFrom: [{configMapRef: {name: settings}}]\n`, 'static pods may not reference configmaps'],
  ])('an invalid manifest is logged and skipped (%#)', (text, error) => {
    const user = new User();
    user.write(path, text, 'node01');
    user.write(`${manifests}/b.yaml`, staticPod.replace('name: web', 'name: other'), 'node01');
    user.wait(10);
    expect(user.output('journalctl -u kubelet -o cat | grep a.yaml | cut -d] -f2-', 'node01')).toBe(
      ` "Unable to process watch event" err=${JSON.stringify(`can't process config file "${path}": ${error}`)}\n "Could not process manifest file" err=${JSON.stringify(error)} path="${path}"\n`,
    );
    expect(user.output('kubectl get pods -o name')).toBe('pod/other-node01\n');
  });

  it('the error is logged again every 20 seconds until the manifest is fixed', () => {
    const count = "journalctl -u kubelet | grep -c 'Could not process'";
    expect(new User().output(`echo > ${path}; sleep 45; ${count}; rm ${path}; sleep 45; ${count}`, 'node01')).toBe(
      '3\n3\n',
    );
  });

  it('a backup copy overrides the original unless it is hidden', () => {
    const user = new User();
    user.write(path, staticPod);
    const image = 'sleep 40; kubectl get pod web-controlplane -o jsonpath="{.spec.containers[0].image}"';
    expect(user.output(`sed -i.bak s/nginx/httpd/ ${path}; ${image}`)).toBe('nginx');
    expect(user.output(`mv ${path}.bak ${manifests}/.a.yaml.bak; ${image}`)).toBe('httpd');
  });
});

describe('kubeadm', () => {
  const footer = 'To see the stack trace of this error execute with --v=5 or higher\n';
  const yamlError = 'yaml: line 2: mapping values are not allowed in this context';
  const splitError = `could not interpret GroupVersionKind; unmarshal error: error converting YAML to JSON: ${yamlError}`;
  const wrongIndent = 'kind: ClusterConfiguration\n  networking: {}\n';

  it.each([
    ['init', splitError],
    ['join', splitError],
    ['reset', splitError],
    ['config validate', splitError],
    ['upgrade apply', splitError],
    ['upgrade node', splitError],
    ['upgrade plan', `[upgrade/upgrade config] FATAL: ${splitError}`],
  ])('%s rejects a file that is not valid YAML', (command, error) => {
    const user = new User();
    user.write('/root/config.yaml', wrongIndent);
    expect(user.output(`kubeadm ${command} --config config.yaml; echo $?`)).toBe(`error: ${error}\n${footer}1\n`);
  });

  it('upgrade plan rejects a damaged kubeadm-config ConfigMap', () => {
    const user = new User();
    user.write({ namespace: 'kube-system', name: 'kubeadm-config', key: 'ClusterConfiguration' }, wrongIndent);
    expect(user.output('kubeadm upgrade plan 2>&1 | tail -n 2')).toBe(
      `error: [upgrade/init config] FATAL: failed to decode cluster configuration data: ${yamlError}\n${footer}`,
    );
  });
});

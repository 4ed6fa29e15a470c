// End-to-end tests of `cka-lab why`, and of the causes in checks and hints. Each command is a process of its own.
// @module-tag nightly
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openHome } from './typedHome.ts';

const manifest = `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, imag: nginx}]}}
`;
const unknownField = `Cause: The kind Pod has no field spec.containers[0].imag. Check its spelling and its indentation.
Where: pod/web -n default, spec.containers[0].imag
`;
const unknownFieldInFile = `1. The manifest web.yaml is not valid.
     base$ cat -n web.yaml
Cause: The kind Pod has no field spec.containers[0].imag. Replace imag with image.
Where: web.yaml
`;

it('explains the last failure in the own shell and on a host, and changes nothing', () => {
  const { home, type } = openHome();
  writeFileSync(join(home, 'web.yaml'), manifest);
  expect(type('cka-lab why -- kubectl create -f web.yaml')).toBe(unknownFieldInFile);
  expect(type('cka-lab why -- kubectl create -f web.yml')).toBe(
    'Cause: There is no file web.yml, but there is web.yaml.\nWhere: the command\nTry: kubectl create -f web.yaml\n',
  );
  expect(type('kubectl create -f -', manifest)).toContain('configmap/a created');
  expect(type('cka-lab why')).toBe(`This command failed: kubectl create -f -\n${unknownField}`);
  type('cka-lab ssh base kubectl get configmap b');
  expect(type('cka-lab why')).toMatch(
    /^This command failed: ssh base kubectl get configmap b\n1\. ConfigMap b does not exist/,
  );

  const kubeconfig = readFileSync(join(home, 'lab', 'kubeconfig'), 'utf8');
  for (const line of ['config set-context --current --namespace=x', 'config set-context a --kubeconfig=other'])
    expect(type(`cka-lab why -- kubectl ${line}`)).toMatch(/^The command succeeds on a copy/);
  expect(readFileSync(join(home, 'lab', 'kubeconfig'), 'utf8')).toBe(kubeconfig);
  expect(readdirSync(home)).not.toContain('other');
});

it('shows one more link per call in troubleshooting, where a check only points to it', () => {
  const { type } = openHome();
  type('cka-lab start ts-service-selector');
  const { steps, cause } = JSON.parse(type('cka-lab why --json'));
  expect(cause).not.toBeNull();
  for (const [index, { host, command }] of steps.entries()) {
    const shown = type('cka-lab why');
    expect(shown).toContain(`${index + 1}. ${host}$ ${command}\n`);
    expect(shown).not.toMatch(new RegExp(`^(${index + 2}\\. |Cause:)`, 'm'));
  }
  expect(type('cka-lab why')).toContain('\nCause: ');
  const check = type('cka-lab check');
  expect(check).toContain(' why` to trace a failure, one link at a time.');
  expect(check).not.toContain('Cause:');
});

it('answers about the latest failure before an unhealthy object, and shows the end of its output', () => {
  const { type } = openHome();
  type('kubectl run broken --image=nginx:nope');
  const ask = (command: string): string => {
    type(`cka-lab ssh controlplane kubectl run t --rm -it --restart=Never --image=busybox -- ${command}`);
    return type('cka-lab why').replace(/\s+/g, ' ');
  };
  expect(ask('sh wget')).toMatch(
    /^This command failed: .*can't open 'wget'.* Other unhealthy objects: cka-lab why pod\/broken -n default $/,
  );
  const answer = ask('wget -T 2 -O- :80');
  expect(answer).toContain("bad address ':80'");
  expect(answer).not.toMatch(/service/i);
});

it('shows the same solution after a rollout has passed its deadline', () => {
  const { type } = openHome();
  type('cka-lab start gen-cluster-2-7709');
  const first = type('cka-lab solution');
  type('cka-lab clock advance 15m');
  type('kubectl create configmap notes');
  expect(type('cka-lab solution')).toBe(first);
});

it('gives the cause in a failed check, and hints for the mistake that was made', () => {
  const { type } = openHome();
  type('cka-lab start ca-rbac-sa-deployer');
  const first = type('cka-lab hint');
  expect(first).toMatch(/^Hint 1 of 3\n/);
  const script = type('cka-lab solution --script');
  type('cka-lab ssh base bash -s', script.replace(/--serviceaccount[= ][\w-]+:/, '--serviceaccount=default:'));
  const { checks } = JSON.parse(type('cka-lab check --json'));
  const { cause, why } = checks.find((check: { cause: unknown }) => check.cause);
  expect(cause.text).toMatch(/^The subject of RoleBinding \S+ is ServiceAccount default\//);
  expect(cause.where).toMatch(/^rolebinding\/\S+ -n \S+, subjects\[0\]\.namespace$/);
  expect(why).toEqual(expect.any(String));
  expect(type('cka-lab check')).toMatch(/^ +Cause: +The subject of RoleBinding/m);
  // The check has said what differs.
  const last = type('cka-lab hint');
  expect(last).toMatch(/^Hint 1 of 1: the repair\n.*kubectl edit rolebinding .*- +namespace: default\n/s);
  expect(type('cka-lab hint')).toBe(last);
  expect(JSON.parse(type('cka-lab status --json')).lab.hintsShown).toBe(2);
});

it('is not available in a test or an exam', () => {
  const { type } = openHome();
  type('cka-lab test');
  expect(type('cka-lab why')).toMatch(/^cka-lab: A test is in progress/);
  type('cka-lab submit');
  type('cka-lab stop');
  type('cka-lab exam start mock-a');
  expect(type('cka-lab why -- kubectl get pods')).toMatch(/^cka-lab: An exam is in progress/);
});

it('explains a notice in a script that was piped to ssh, although the script succeeds', () => {
  const { type } = openHome();
  type('cka-lab ssh node01', 'git status | cat\n');
  expect(type('cka-lab why')).toMatchInlineSnapshot(`
    "This command failed: git status | cat
    Cause: This is a limit of the lab, which does not simulate git. Clone the repository on your computer, and
           copy it with "cka-lab scp -r".
    Where: the simulator
    "
  `);
});

it('does not repeat an earlier script that has caused a fault, once that is repaired', () => {
  const { type } = openHome();
  const healthy = type('cka-lab why');
  const setPort = (from: number, to: number): string =>
    type('cka-lab ssh controlplane bash -s', `sed -i s/:${from}/:${to}/ .kube/config\nkubectl get nodes\n`);
  expect(setPort(6443, 6444)).toContain('refused');
  expect(setPort(6444, 6443)).toContain('Ready');
  expect(type('cka-lab why')).toBe(healthy);
});

it('records each command of a piped script, and blames the one that made the mistake', () => {
  const { type } = openHome();
  type('cka-lab start ca-rbac-node-viewers');
  const [role = '', binding = ''] = type('cka-lab solution --script').match(/^kubectl create cluster.*/gm) ?? [];
  const lines = ['kubectl craete ns notes', role.replace(',watch', ''), 'ssh controlplane', binding, 'exit'];
  type('cka-lab shell', `${lines.join('\n')}\n`);
  const check = type('cka-lab check').replace(/\s+/g, ' ');
  expect(/This comes from your `.*?`/.exec(check)?.[0]).toBe('This comes from your `kubectl create clusterrole`');
  const rows = [...type('cka-lab review').matchAll(/^\d +\d:\d\d +(\S+) +(\S+(?: \S+){0,2}).*?(!)?$/gm)];
  expect(rows.map((row) => row.slice(1).join(' ').trim())).toEqual([
    'local ssh base',
    'base kubectl craete ns !',
    'base kubectl create clusterrole',
    'base ssh controlplane',
    'controlplane kubectl create clusterrolebinding',
    'controlplane exit',
  ]);
});

it('shows the error of scp in the own shell, also after an ordinary failure', () => {
  const { type } = openHome();
  type('cka-lab scp node01:nope .');
  type('cka-lab ssh node01 grep nope /etc/hosts');
  expect(type('cka-lab why')).toMatchInlineSnapshot(`
    "This command failed: scp node01:nope .
    1. The command prints: scp: nope: No such file or directory
         base$ scp node01:nope .
    I could not find the cause with certainty.
    "
  `);
});

it('gives no hint about a symptom that is gone', () => {
  const { type } = openHome();
  type('cka-lab start ts-apiserver-manifest-yaml');
  type(
    'cka-lab ssh controlplane sudo cp /root/kube-apiserver.yaml.before /etc/kubernetes/manifests/kube-apiserver.yaml',
  );
  type('cka-lab clock advance 60s');
  expect(type('cka-lab hint')).toMatchInlineSnapshot(`
    "Hint 1 of 3: where to look
    The first requirement that is not met is "kube-apiserver has the new timeout". Expected: kube-apiserver
    running with a request timeout of 45s. Found: a request timeout of 1m0s (the default).
    Docs > kubeadm: control plane flags > Update the static Pod manifest
    $ cka-lab docs control-plane-settings --section update-the-static-pod-manifest
    "
  `);
});

it('finds a manifest that was edited in the own shell, before and after it is first applied', () => {
  const { home, type } = openHome();
  type('cka-lab start gen-workloads-2-857974');
  const file = join(home, 'lab', 'work', 'gen-workloads-2-857974', 'hpa.yaml');
  const hpa = type('kubectl autoscale deployment inventory -n mesa --min=2 --max=6 --cpu=75% --dry-run=client -o yaml');
  const save = (rule: string): void =>
    writeFileSync(file, hpa.replace(/^spec:/m, `spec:\n  behavior: {${rule}: {stabilizationWindowSeconds: 120}}`));
  const diagnose = (): string => JSON.parse(type('cka-lab check --json')).diagnosis.text;
  save('scaleUp');
  expect(diagnose()).toMatchInlineSnapshot(
    `"HorizontalPodAutoscaler inventory does not exist. Your file \`hpa.yaml\` defines it, but you have not applied the file."`,
  );
  type('kubectl apply -n mesa -f lab/work/gen-workloads-2-857974/hpa.yaml');
  save('scaleDown');
  expect(diagnose()).toMatchInlineSnapshot(
    `"HorizontalPodAutoscaler inventory has no \`stabilizationWindowSeconds\` under \`behavior.scaleDown\`. You have changed this in \`hpa.yaml\`, but you have not applied that version."`,
  );
});

it('keeps the variables and aliases of a piped script', () => {
  const { type } = openHome();
  const alias = 'shopt -s expand_aliases\nalias k=kubectl';
  const script = `ssh controlplane\nexport KUBECONFIG=/etc/kubernetes/admin.conf\n${alias}\nk get nodes\ncka-lab why\n`;
  expect(type('cka-lab shell', script)).toContain('Try: sudo kubectl get nodes\n');
});

it('keeps the last failure after a command of cka-lab that lacks the name of the program', () => {
  const script = ['kubectl get configmap b', 'why', 'hint', 'ssh node01 why', 'cka-lab why'].join('\n');
  expect(openHome().type('cka-lab shell', `${script}\n`)).toContain('This command failed: kubectl get configmap b\n');
});

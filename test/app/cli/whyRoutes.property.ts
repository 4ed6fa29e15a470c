// `why` gives the same cause after a login, through `cka-lab ssh HOST COMMAND`, and in the user's own shell.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type Property, pick } from '../../explore/property.ts';
import { openHome } from './typedHome.ts';

const pod =
  'apiVersion: v1\nkind: Pod\nmetadata:\n  name: nap\nspec:\n  containers:\n  - name: nap\n    image: busybox\n';
const wrongLines = [
  '    command: ["sleep", 900]',
  '    comand: [sleep]',
  '  tty: true',
  '\ttty: true',
  '    tty: "true"',
];

interface Failure {
  lines: readonly string[];
  /** Runs on the host. */
  setup?: string;
  files?: readonly string[];
}

const failures: Readonly<Record<string, Failure>> = {
  manifest: {
    lines: ['kubectl apply -f a.yaml', 'kubectl create -f a.yaml'],
    files: wrongLines.map((line) => `${pod}${line}\n`),
  },
  conflict: {
    setup: 'kubectl create configmap a',
    files: ['apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  resourceVersion: "1"\ndata: {a: b}\n'],
    lines: ['kubectl apply -f a.yaml', 'kubectl replace --filename=a.yaml'],
  },
  arguments: {
    lines: [
      'kubectl get pdos',
      'kubectl run web --imgae=nginx',
      'kubectl get deployment coredns',
      'kubectl get pods --as=ada',
    ],
  },
  release: {
    setup: 'helm create site && helm install site ./site -n kube-public',
    lines: ['helm status site', 'helm get values site -n default', 'helm history site', 'helm uninstall site'],
  },
  root: {
    lines: [
      'crictl ps',
      'apt-get update',
      'systemctl restart kubelet',
      'kubeadm certs check-expiration',
      'cat /etc/kubernetes/admin.conf',
      'echo a > /etc/a',
    ],
  },
};

export const whyRoutes: Property = {
  name: 'why-routes',
  seconds: 6,
  listSubjects: () => Object.keys(failures),
  examples: [['manifest', 0]],
  run(name, seed) {
    const { lines, setup = 'true', files = [''] } = failures[name]!;
    const line = pick(lines, seed);
    const file = pick(files, seed);
    const { home, type } = openHome();
    writeFileSync(join(home, 'a.yaml'), file);
    type(`cka-lab ssh controlplane cat > a.yaml; ${setup}`, file);
    const explain = (command: string, input?: string): object => {
      // A route that records nothing would otherwise explain the failure of the previous one.
      type('kubectl version');
      type(command, input);
      const { cause } = JSON.parse(type('cka-lab why --json'));
      expect(cause, `${command} ${line}`).not.toBeNull();
      return { text: cause.text, where: cause.where };
    };
    const afterLogin = explain('cka-lab shell', `ssh controlplane\n${line}\n`);
    expect(explain(`cka-lab ssh controlplane ${line}`)).toEqual(afterLogin);
    if (/^(kubectl|helm) /.test(line)) expect(explain(`cka-lab ${line}`)).toEqual(afterLogin);
  },
};

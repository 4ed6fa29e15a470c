// The import rules of src/, enforced by tidy.test.ts and explained in docs/architecture.md.

/** The top-level directories. Each may import only from itself and from the directories before it. */
export const layers = ['lib', 'releases', 'linux', 'kubernetes', 'clients', 'node', 'cluster', 'practice', 'app'];

/** The directories of src/practice/, in the same kind of order. */
export const practiceLayers = [
  'i18n',
  'terminal',
  'live',
  'why',
  'labs',
  'families',
  'progress',
  'runner',
  'walkthrough',
  'diagnosis',
  'sideEffects',
  'review',
  'session',
];

export interface ModuleRule {
  /** The modules that it may import, including their submodules. Every module may import itself, lib/ and releases/. */
  imports: readonly string[];
  /** The packages and Node.js modules that it may import. Defaults to node:crypto. */
  packages?: readonly string[];
}

/** Enough to be a client of the API. */
const api = ['kubernetes/client', 'kubernetes/apis', 'kubernetes/apimachinery'];

/** What the definitions of tasks and their checks need. They reach a cluster only through `LabCluster`. */
const labBase = [
  ...api,
  'kubernetes/network',
  'kubernetes/scheduler',
  'linux/host',
  'node/containers',
  'cluster/profiles',
];

/** Enough to run commands on a simulated cluster. */
const practiceBase = [...api, 'kubernetes/addons', 'clients', 'linux', 'node/commands', 'cluster', 'practice/i18n'];

/** The session, and the directories that define what it accepts and returns. */
const session = [
  'terminal',
  'labs',
  'families',
  'progress',
  'runner',
  'walkthrough',
  'diagnosis',
  'sideEffects',
  'review',
  'session',
].map((name) => `practice/${name}`);

/** The modules of the app below its user interfaces. Each may import only those before it. */
const appBase = ['system', 'store', 'content', 'cluster', 'run', 'editor', 'session', 'shell'].map(
  (name) => `app/${name}`,
);
const below = (name: string): string[] => appBase.slice(0, appBase.indexOf(name));

const files = ['node:fs', 'node:os', 'node:path'];

export const modules: Readonly<Record<string, ModuleRule>> = {
  lib: {
    imports: [],
    packages: [
      'yaml',
      'node:crypto',
      'diff',
      'marked',
      're2js',
      'smol-toml',
      '@exodus/bytes/encoding-lite.js',
      'node:buffer',
    ],
  },

  releases: { imports: [] },

  'linux/host': { imports: [] },
  'linux/shell': {
    imports: ['linux/host'],
    packages: ['@scure/base', 'unbash', 'diff', 're2js', 'yaml', 'node:crypto', 'node:zlib'],
  },

  'kubernetes/apimachinery': { imports: [], packages: ['node:crypto', '@marcbachmann/cel-js', 'diff', 're2js'] },
  'kubernetes/apis': { imports: ['kubernetes/apimachinery'] },
  'kubernetes/componentconfig': { imports: ['kubernetes/apimachinery'] },
  'kubernetes/etcd': { imports: [] },
  'kubernetes/client': { imports: api },
  'kubernetes/apiserver': {
    imports: [...api, 'kubernetes/componentconfig', 'kubernetes/apiserver/route', 'kubernetes/etcd'],
  },
  // Request routing is separate, because the guard for real clusters uses it too.
  'kubernetes/apiserver/route': { imports: ['kubernetes/client'], packages: [] },
  // Controllers, the scheduler and add-ons reach the rest of the cluster only through the API.
  'kubernetes/controllers': { imports: api },
  'kubernetes/scheduler': { imports: [...api, 'kubernetes/componentconfig'] },
  'kubernetes/network': { imports: api },
  'kubernetes/addons': { imports: api, packages: ['node:crypto', 'node:zlib'] },
  'kubernetes/addons/controllers': { imports: [...api, 'kubernetes/addons'] },

  'clients/kubectl': { imports: api, packages: ['node:buffer', 'diff', 'node:crypto'] },
  'clients/cobra': { imports: ['clients/kubectl', 'kubernetes/apimachinery', 'linux/shell'] },
  'clients/helm': {
    imports: [...api, 'clients/cobra', 'clients/kubectl'],
    packages: ['@scure/base', 'bcryptjs', 'node:crypto', 'node:zlib'],
  },
  'clients/etcdctl': {
    imports: ['clients/cobra', 'clients/kubectl', 'kubernetes/apimachinery', 'kubernetes/etcd', 'linux'],
  },

  'node/runtime': { imports: ['kubernetes/componentconfig', 'kubernetes/apimachinery', 'linux/host'] },
  'node/containers': {
    imports: [
      'kubernetes/componentconfig',
      'kubernetes/apimachinery',
      'kubernetes/client',
      'kubernetes/etcd',
      'kubernetes/scheduler',
      'clients',
      'linux',
    ],
  },
  // The kubelet admits Pods with the scheduler's plugins.
  'node/kubelet': {
    imports: [
      ...api,
      'kubernetes/componentconfig',
      'kubernetes/addons',
      'kubernetes/network',
      'kubernetes/scheduler',
      'node/containers',
      'node/runtime',
      'linux/host',
    ],
  },
  'node/commands': {
    imports: [
      'kubernetes/componentconfig',
      'kubernetes/apimachinery',
      'kubernetes/client',
      'kubernetes/etcd',
      'kubernetes/network',
      'clients',
      'linux',
      'node/commands',
      'node/containers',
      'node/runtime',
    ],
    packages: ['@scure/base', 'diff', 'node:crypto'],
  },
  // kubeadm's phases are pure functions, which the cluster profiles share.
  'node/commands/kubeadm/phases': { imports: [...api, 'kubernetes/componentconfig'] },

  cluster: { imports: ['linux', 'kubernetes', 'clients', 'node', 'cluster'] },
  'cluster/profiles': {
    imports: [
      ...api,
      'kubernetes/componentconfig',
      'kubernetes/addons',
      'node/containers',
      'node/commands/kubeadm/phases',
      'node/kubelet',
      'linux/host',
    ],
  },

  'practice/i18n': { imports: [] },
  'practice/terminal': { imports: [...practiceBase, 'kubernetes/apiserver/route'] },
  'practice/live/dashboard': { imports: api },
  'practice/live/trace': {
    imports: [
      ...api,
      'kubernetes/apiserver',
      'kubernetes/network',
      'linux',
      'node/commands',
      'cluster',
      'practice/i18n',
    ],
  },
  // The explainers of `why` call the functions that decide, in every layer. They never read a lab.
  'practice/why': { imports: ['linux', 'kubernetes', 'clients', 'node', 'cluster', 'practice/i18n'] },
  'practice/labs': {
    imports: labBase,
    packages: ['yaml', '@marcbachmann/cel-js', 'node:crypto', 'node:vm', 'node:zlib'],
  },
  'practice/labs/scenarios': {
    imports: ['practice/labs', 'cluster', 'linux/shell', 'node/commands'],
    packages: ['unbash'],
  },
  'practice/families': { imports: [...labBase, 'practice/labs'], packages: ['yaml', 'node:crypto'] },
  'practice/progress': {
    imports: ['linux/host', 'cluster/profiles', 'practice/labs', 'practice/families'],
    packages: ['ts-fsrs', 'ts-fsrs/models/fsrs-6', 'node:crypto'],
  },
  'practice/runner': { imports: [...practiceBase, 'practice'] },
  'practice/walkthrough': { imports: [...practiceBase, 'practice'], packages: ['diff', 're2js', 'unbash'] },
  'practice/sideEffects': { imports: [...practiceBase, 'practice'] },
  'practice/diagnosis': { imports: [...practiceBase, 'practice'], packages: ['diff'] },
  'practice/review': { imports: [...practiceBase, 'practice'] },
  'practice/session': { imports: [...practiceBase, 'practice', 'kubernetes/apiserver/route'], packages: ['diff'] },

  'app/system': {
    imports: ['linux/shell', 'practice/labs'],
    packages: ['node:module', 'node:util', ...files, 'cross-spawn', 'node:child_process', 'node:tty'],
  },
  'app/store': {
    imports: [
      ...below('app/store'),
      'linux/host',
      'kubernetes/etcd',
      'kubernetes/client',
      'clients/kubectl',
      'node/kubelet',
      'cluster',
      ...session,
    ],
    packages: [...files, 'lowdb', 'node:buffer', 'node:child_process', 'node:zlib'],
  },
  'app/content': {
    imports: [...below('app/content'), 'cluster', 'practice/i18n', ...session],
    packages: [...files, 'node:url', 'node:zlib'],
  },
  'app/cluster': {
    imports: [
      ...below('app/cluster'),
      'kubernetes/apimachinery',
      'kubernetes/client',
      'cluster',
      'practice/live',
      ...session,
    ],
    packages: [...files, 'node:timers/promises'],
  },
  'app/run': {
    imports: [
      ...below('app/run'),
      'app/serve',
      'kubernetes/addons',
      'kubernetes/client',
      'clients',
      'linux/shell',
      'cluster',
    ],
    packages: [...files, 'node:child_process', 'node:timers/promises'],
  },
  'app/editor': {
    imports: [...below('app/editor'), 'linux/shell', 'node/commands', 'cluster', ...session],
    packages: [...files, 'node:child_process'],
  },
  'app/session': {
    imports: [...below('app/session'), 'cluster', ...session],
    packages: [...files, 'node:crypto'],
  },
  'app/shell': {
    imports: [
      ...below('app/shell'),
      'app/serve',
      'kubernetes/client',
      'clients',
      'linux',
      'node/commands',
      'cluster',
      ...session,
    ],
    packages: [...files, 'node:child_process', 'node:tty'],
  },
  'app/background': {
    imports: [...below('app/shell'), ...session],
    packages: [...files, 'node:child_process'],
  },
  'app/remote': {
    imports: [...below('app/shell'), 'kubernetes/client', 'clients/kubectl', ...session],
    packages: [...files, 'node:net', 'node:tls', 'node:worker_threads'],
  },
  'app/proofs': {
    imports: [...below('app/run'), ...api, 'linux', 'node', 'cluster', 'practice/i18n', ...session, 'app/ui'],
    packages: [...files, 'node:util'],
  },
  'app/serve': {
    imports: [...api, 'app/system', 'kubernetes/apiserver', 'cluster', ...session],
    packages: [
      'node:http',
      'node:https',
      'node:net',
      'node:tls',
      'node:stream',
      'node:timers/promises',
      'node:zlib',
      'node:crypto',
      'node:buffer',
      'ws',
    ],
  },
  'app/ui': {
    imports: [...appBase, 'app/background', ...session, 'practice/i18n', 'practice/live', 'practice/why'],
    packages: ['ink', 'react', 'chalk', 'marked', 'get-east-asian-width'],
  },
  'app/cli': {
    imports: ['app', 'practice', 'cluster', 'kubernetes/apimachinery', 'clients/kubectl'],
    packages: ['commander', 'chalk', 'cli-table3', 'node:fs', 'node:path'],
  },
};

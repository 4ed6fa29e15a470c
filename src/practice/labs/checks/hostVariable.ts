// The `host` variable of CEL conditions: units, files, processes, kernel and packages. Each part is computed on first
// access.

import { getOwn, type Json } from '#lib/json.ts';
import { splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import { type Certificate, parseCertificate } from '#lib/pki/x509.ts';
import type { Instant } from '#lib/sim/index.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import {
  cleanPath,
  type HostFile,
  type HostState,
  isAlive,
  listHostPrograms,
  parseArgvFlags,
  unitFileState,
  unitNames,
} from '#linux/host/index.ts';
import { toCel } from '../cel.ts';
import { getInputLog } from './inputs.ts';
import { readEffectiveKubeletConfig } from './kubeletConfig.ts';

/** Creates an object whose properties are computed on first access. */
function createLazyObject(makers: Readonly<Record<string, () => unknown>>): Record<string, unknown> {
  const object: Record<string, unknown> = {};
  const made = new Map<string, unknown>();
  for (const [key, make] of Object.entries(makers)) {
    const get = (): unknown => {
      return made.getOrInsertComputed(key, make);
    };
    Object.defineProperty(object, key, { enumerable: true, get });
  }
  return object;
}

const createLazyMap = <Value>(names: readonly string[], make: (name: string) => Value): Record<string, unknown> =>
  createLazyObject(Object.fromEntries(names.map((name) => [name, () => make(name)])));

function unit(host: HostState, name: string): Json {
  const known = getOwn(host.units, name);
  return createLazyObject({
    active: () => known?.active ?? 'inactive',
    enabled: () => unitFileState(host, name) === 'enabled',
    masked: () => unitFileState(host, name) === 'masked',
    since: () => new Date(known?.since ?? 0),
  });
}

/** The certificates in a file, including those embedded as base64 in a kubeconfig. */
function certificatesOf(text: string): Json[] {
  const inside = [...text.matchAll(/certificate(?:-authority)?-data: *(\S+)/g)].map(([, data]) =>
    Buffer.from(data as string, 'base64').toString(),
  );
  return [text, ...inside].flatMap(splitPemCertificates).flatMap(certificate);
}

function certificate(text: string): Json[] {
  let found: Certificate;
  try {
    found = parseCertificate(text);
  } catch {
    return [];
  }
  const { subject, issuer, notBefore, notAfter, dnsNames, ips, isCA } = found;
  return [
    {
      subject,
      issuer,
      notBefore: new Date(notBefore),
      notAfter: new Date(notAfter),
      sans: [...dnsNames, ...ips],
      isCA,
    },
  ];
}

function yamlOf(text: string): unknown {
  try {
    return toCel(parseYaml(text));
  } catch {
    return null;
  }
}

const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');

function file(host: HostState, path: string): Record<string, unknown> {
  const found = host.files[path] as HostFile;
  const text = (): string => (found.link === undefined ? found.text : (host.files[found.link]?.text ?? ''));
  return createLazyObject({
    text,
    lines: () => linesOf(text()),
    yaml: () => yamlOf(text()),
    certificates: () => certificatesOf(text()),
    mode: () => found.mode.toString(8).padStart(4, '0'),
    owner: () => found.owner,
    group: () => found.group ?? found.owner,
    directory: () => found.directory === true,
    at: () => new Date(found.at ?? host.installedAt ?? host.bootedAt),
  });
}

/** Reports each path that a condition looks up, but not those that it only iterates over. */
function createFileMap(host: HostState): Record<string, unknown> {
  const report = (path: string | symbol): void => {
    if (typeof path === 'string' && path.startsWith('/')) getInputLog()?.add('files', { host: host.name, path });
  };
  return new Proxy(
    createLazyMap(Object.keys(host.files), (path) => file(host, path)),
    {
      get(files, path) {
        report(path);
        return Reflect.get(files, path);
      },
      getOwnPropertyDescriptor(files, path) {
        if (!Object.hasOwn(files, path)) report(path);
        return Reflect.getOwnPropertyDescriptor(files, path);
      },
    },
  );
}

interface ProcessInfo {
  argv: readonly string[];
  image?: string;
  container?: string;
  pod?: string;
  namespace?: string;
  /** Only for a process in a container. */
  mounts?: readonly { containerPath: string; hostPath: string }[];
}

/**
 * The processes on the host and in its containers, by program name. If several have the same name, the first one is
 * used.
 */
function processes(host: HostState, now: Instant): Record<string, ProcessInfo> {
  const running: ProcessInfo[] = [];
  for (const { argv, run, pod, container } of listHostPrograms(host)) {
    if (!run || !pod || !container) running.push({ argv });
    else if (isAlive(run, now))
      running.push({
        argv,
        image: run.image,
        container,
        pod: pod.name,
        namespace: pod.namespace,
        mounts: run.config?.mounts ?? [],
      });
  }
  return Object.fromEntries(running.toReversed().map((each) => [each.argv[0]?.split('/').at(-1) ?? '', each]));
}

/** The host path behind a path that a process sees, or undefined if it exists only in the container. */
export function resolveHostPath(path: string, mounts: ProcessInfo['mounts']): string | undefined {
  if (!mounts) return cleanPath(path);
  const inside = `${cleanPath(path)}/`;
  const [innermost] = mounts
    .map(({ containerPath, hostPath }) => ({ prefix: cleanPath(containerPath).replace(/\/?$/, '/'), hostPath }))
    .filter(({ prefix }) => inside.startsWith(prefix))
    .sort((a, b) => b.prefix.length - a.prefix.length);
  return innermost && cleanPath(`${innermost.hostPath}/${inside.slice(innermost.prefix.length)}`);
}

function process({ mounts, ...running }: ProcessInfo): Json {
  const flags = [...parseArgvFlags(running.argv.slice(1))];
  const hostPaths = flags.flatMap(([name, value]) => {
    const path = value.startsWith('/') ? resolveHostPath(value, mounts) : undefined;
    return path === undefined ? [] : [[name, path]];
  });
  return { ...running, flags: Object.fromEntries(flags), hostPaths: Object.fromEntries(hostPaths) };
}

export function buildHostVariable(host: HostState, now: Instant): Record<string, unknown> {
  return createLazyObject({
    name: () => host.name,
    address: () => host.facts.address,
    now: () => new Date(now),
    units: () =>
      createLazyMap(
        unitNames(host).map((name) => name.replace(/\.service$/, '')),
        (name) => unit(host, name),
      ),
    files: () => createFileMap(host),
    processes: () => {
      const running = processes(host, now);
      return createLazyMap(Object.keys(running), (name) => process(running[name] as ProcessInfo));
    },
    kubelet: () => toCel(readEffectiveKubeletConfig(host)),
    parameters: () => host.kernel?.parameters ?? {},
    modules: () => host.kernel?.modules ?? [],
    swaps: () => host.kernel?.swaps ?? [],
    packages: () =>
      Object.fromEntries(
        Object.entries(host.packages ?? {}).map(([name, { version, held }]) => [
          name,
          { version, held: held === true },
        ]),
      ),
    images: () => host.images.flatMap(({ names }) => names),
  });
}

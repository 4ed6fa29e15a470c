// Explains why the kubelet does not have a static Pod, or does not admit it: the directory, the file and its contents.

import { createKubeletContext } from '#cluster/kubeletContext.ts';
import { findAdmissionFailures } from '#kubernetes/scheduler/admission.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { type HostState, listDirectory, readFile } from '#linux/host/index.ts';
import { loadManifest } from '#node/kubelet/manifest.ts';
import { getNodeAnyWay } from '#node/kubelet/node.ts';
import { kubeletFlagsOf } from '#node/kubelet/settings.ts';
import { manifestDirectory, type StaticPod } from '#node/kubelet/staticPods.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, Cause, WhyContext } from '../types.ts';
import { standardManifestDirectory } from './apiClient.ts';
import { showJournal } from './containers.ts';
import { locateInUnit, locateKubeletSetting, showDirectory, showSetting } from './locations.ts';
import { explainRestart } from './units.ts';

/** Lists the files in the kubelet's static Pod directory that it cannot load. */
export function listInvalidManifests(
  host: HostState,
): { path: string; name: string; podName: string; error: string }[] {
  const directory = manifestDirectory(host);
  return ((directory && listDirectory(host, directory)) || []).flatMap((file) => {
    const path = `${directory}/${file}`;
    const error = file.startsWith('.') ? undefined : loadManifest(host, path)?.error;
    return error
      ? [
          {
            path,
            name: file.replace(/\.[^.]*$/, ''),
            podName: readFile(host, path)?.match(/\bname: *["']?([\w.-]+)/)?.[1] ?? '',
            error: error.replace(/^.*?couldn't parse as pod\((.*)\), please check config file$/s, '$1'),
          },
        ]
      : [];
  });
}

/** Lists the names of the manifests in the usual directory, if the kubelet watches another one. */
export const listIgnoredManifests = (host: HostState): string[] =>
  (manifestDirectory(host) === standardManifestDirectory ? [] : (listDirectory(host, standardManifestDirectory) ?? []))
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => file.replace('.yaml', ''));

/** The manifest may be invalid, or in a directory that the kubelet ignores. Returns undefined if there is none. */
export function findManifestNamespace(host: HostState, name: string): string | undefined {
  const path =
    listInvalidManifests(host).find((each) => each.name === name)?.path ?? `${standardManifestDirectory}/${name}.yaml`;
  const text = readFile(host, path);
  return text && (/^[^#\n]*\bnamespace"?: *["']?([\w-]+)/m.exec(text)?.[1] ?? 'default');
}

export function explainMissingPod(host: HostState, name: string): Answer {
  const directory = manifestDirectory(host);
  const standard = `${standardManifestDirectory}/${name}.yaml`;
  const params = { name, host: host.name, directory: directory ?? '<none>', path: standard };
  const none = step(sentence('controlPlane.noContainer', params), 'sudo crictl ps', 'CONTAINER', host.name);
  const invalid = listInvalidManifests(host).find((each) => each.name === name);
  if (invalid)
    return {
      steps: [
        none,
        showJournal(host, 'kubelet', sentence('controlPlane.manifestRejected', invalid), invalid.path, 'manifest'),
      ],
      cause: {
        text: sentence('controlPlane.invalidManifest', invalid),
        where: [{ host: host.name, path: invalid.path }],
      },
    };

  if (directory !== standardManifestDirectory && readFile(host, standard) !== undefined) {
    const where = locateKubeletSetting(host, 'pod-manifest-path', 'staticPodPath');
    if (directory === undefined && !kubeletFlagsOf(host).has('config'))
      return { steps: [none], cause: explainNoConfig(host) };
    const text = readFile(host, where.path) ?? '';
    if (text !== host.kubeletConfig && new RegExp(`${standardManifestDirectory}/?$`, 'm').test(text))
      return { steps: [none], cause: explainRestart(host, 'kubelet', where.path) };
    return {
      steps: [none, showSetting(sentence('controlPlane.watches', params), where, directory ?? /^$|: *(""|'')?\n/)],
      cause: { text: sentence('controlPlane.wrongDirectory', params), where: [where] },
    };
  }

  if (loadManifest(host, standard)?.pod) return { steps: [none] };
  const moved = Object.keys(host.files).find(
    (path) => path.split('/').at(-1)?.includes(name) && loadManifest(host, path)?.pod,
  );
  return {
    steps: [
      none,
      showDirectory(sentence('controlPlane.noManifest', params), host, directory ?? standardManifestDirectory),
    ],
    cause: {
      text: sentence(moved ? 'controlPlane.manifestMoved' : 'controlPlane.manifestMissing', {
        ...params,
        moved: moved ?? '',
      }),
      where: [{ host: host.name, path: standard }],
    },
  };
}

/** Returns undefined if the Pod fits on the node, since other Pods are preempted for it. */
export function explainRejection(host: HostState, { path, pod }: StaticPod, context: WhyContext): Answer | undefined {
  const [failure] = findAdmissionFailures(
    pod,
    getNodeAnyWay(host, createKubeletContext(host, context.cluster)),
    [],
    true,
  );
  if (!failure) return undefined;
  const params = { pod: pod.metadata.name, host: host.name };
  if ('plugin' in failure)
    return {
      steps: [],
      cause: {
        text: sentence('controlPlane.notAdmitted', { ...params, reason: failure.reason }),
        where: [{ host: host.name, path }],
      },
    };
  const { resource } = failure;
  const requested = pod.spec.containers.flatMap(({ resources }) => resources?.requests?.[resource] ?? []).join(' + ');
  return {
    steps: [
      showJournal(host, 'kubelet', sentence('controlPlane.rejected', params), 'Failed to admit pod', 'admit'),
      step(
        sentence('controlPlane.requests', { resource, requested }),
        `sudo grep -A4 resources: ${quoteWord(path)}`,
        resource,
        host.name,
      ),
    ],
    cause: {
      text: sentence('controlPlane.tooLarge', { ...params, resource, requested }),
      where: [{ host: host.name, path, field: `resources.requests.${resource}` }],
    },
  };
}

/** The running kubelet has read no configuration file. Its unit may have been repaired since. */
function explainNoConfig(host: HostState): Cause {
  const where = locateInUnit(host, 'kubelet', '--config');
  return where.path.startsWith('/')
    ? explainRestart(host, 'kubelet', where.path)
    : { text: sentence('hosts.noConfigFlag', { host: host.name }), where: [where] };
}

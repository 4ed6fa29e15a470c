// Explains a missing Pod whose name ends in a node's name, as that of a static Pod does.
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { type HostState, nodeNameOf, readFile } from '#linux/host/index.ts';
import { loadManifest } from '#node/kubelet/manifest.ts';
import { manifestDirectory, staticPodsOf } from '#node/kubelet/staticPods.ts';
import { type MissingObject, withSteps } from '../objects.ts';
import { namespaceFlag, sentence, step } from '../steps.ts';
import type { Answer, WhyContext } from '../types.ts';
import { standardManifestDirectory } from './apiClient.ts';
import { locateKubeletSetting, showDirectory, showSetting } from './locations.ts';
import { listInvalidManifests } from './manifest.ts';

/** `name` is the Pod's name in its manifest. There is a cause only if such a manifest is found. */
function explainManifests(host: HostState, name: string): Answer {
  const podName = `${name}-${nodeNameOf(host)}`;
  const isLoaded = staticPodsOf(host).some(({ pod }) => pod.metadata.name === podName);
  const paths = Object.keys(host.files).filter(
    (path) => readFile(host, path)?.includes(name) && loadManifest(host, path)?.pod?.metadata.name === podName,
  );
  const invalid = listInvalidManifests(host).find((each) => each.name === name || each.podName === name);
  if (isLoaded || paths.includes(`${standardManifestDirectory}/${name}.yaml`))
    return { steps: [], next: { about: 'staticPod', host: host.name, name } };
  if (invalid) return { steps: [], next: { about: 'staticPod', host: host.name, name: invalid.name } };

  const directory = manifestDirectory(host);
  const setting = locateKubeletSetting(host, 'pod-manifest-path', 'staticPodPath');
  const params = { name, directory: directory ?? '<none>' };
  const steps = [showSetting(sentence('controlPlane.watches', params), setting, directory ?? /^/)];
  if (directory) steps.push(showDirectory(sentence('controlPlane.noManifest', params), host, directory));

  const [path] = paths;
  if (path === undefined) return { steps };

  const found = sentence('controlPlane.manifestAt', { name, path });
  return {
    steps: [...steps, step(found, `sudo cat ${quoteWord(path)}`, name, host.name)],
    cause: {
      text: sentence('controlPlane.wrongDirectory', { ...params, path }),
      where: [{ host: host.name, path }, setting],
    },
  };
}

/** Returns undefined for any other object, and for a Pod that exists in another namespace. */
export function explainMissingMirrorPod(missing: MissingObject, { cluster, client }: WhyContext): Answer | undefined {
  const { kind, name, namespace } = missing;
  if (kind !== 'Pod' || client.list('pods').some(({ metadata }) => metadata.name === name)) return undefined;

  const host = cluster.state.hosts.find((each) => name.endsWith(`-${nodeNameOf(each)}`));
  if (!host) return undefined;

  const node = nodeNameOf(host);
  const text = sentence('controlPlane.noMirror', { name, node });
  const absent = step(text, `kubectl get pods${namespaceFlag(namespace)}`, /NAME|No resources found/);
  return withSteps([absent], explainManifests(host, name.slice(0, -node.length - 1)));
}

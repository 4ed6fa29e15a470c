// Explains a static Pod that several files define. The kubelet runs only one of them, which may be a backup.
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepEqual } from '#lib/json.ts';
import { type HostState, listDirectory } from '#linux/host/index.ts';
import { loadManifest } from '#node/kubelet/manifest.ts';
import { manifestDirectory, staticPodsOf } from '#node/kubelet/staticPods.ts';
import { joinSentences } from '../objects.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, Chain, WhyContext } from '../types.ts';

/** Returns undefined unless the kubelet runs `path` instead of a file that defines the same Pod differently. */
export function explainDuplicateManifest(host: HostState, path: string): Answer | undefined {
  const directory = manifestDirectory(host);
  const used = staticPodsOf(host).find((each) => each.path === path)?.pod;
  if (!directory || !used) return undefined;

  const { name, namespace } = used.metadata;
  const ignored = listDirectory(host, directory)?.find((file) => {
    const pod = file.startsWith('.') ? undefined : loadManifest(host, `${directory}/${file}`)?.pod;
    return pod?.metadata.name === name && pod.metadata.namespace === namespace && !deepEqual(pod.spec, used.spec);
  });
  if (ignored === undefined) return undefined;

  const params = { name, directory, ignored, used: path.replace(/.*\//, '') };
  return {
    steps: [
      step(sentence('controlPlane.duplicate', params), `sudo ls -l ${quoteWord(directory)}`, params.used, host.name),
    ],
    cause: { text: sentence('controlPlane.overridden', params), where: [{ host: host.name, path }] },
  };
}

/** If the cause is in such a file, editing the other one has no effect. */
export function addDuplicateManifest(chain: Chain, { cluster }: WhyContext): Chain {
  const { steps, cause } = chain;
  for (const place of cause?.where ?? []) {
    const host = 'host' in place && cluster.state.hosts.find(({ name }) => name === place.host);
    const found = host ? explainDuplicateManifest(host, place.path) : undefined;
    if (cause && found)
      return {
        ...chain,
        steps: [...steps, ...found.steps],
        cause: { ...cause, text: joinSentences(cause.text, found.cause?.text) },
      };
  }
  return chain;
}

export interface OverridingFile {
  host: string;
  path: string;
  /** The file that the kubelet ignores. */
  original: string;
}

export function listManifests(host: HostState | undefined): string[] {
  const directory = host && manifestDirectory(host);
  const files = directory ? (listDirectory(host, directory) ?? []) : [];
  return files.filter((file) => !file.startsWith('.')).map((file) => `${directory}/${file}`);
}

/** Lists the files that the kubelet runs, although another one defines the same Pod. */
export function listOverridingFiles(host: HostState): OverridingFile[] {
  return staticPodsOf(host).flatMap(({ path, pod: { metadata } }) => {
    const original = listManifests(host).find((other) => {
      const { name, namespace } = loadManifest(host, other)?.pod?.metadata ?? {};
      return other !== path && name === metadata.name && namespace === metadata.namespace;
    });
    return original ? { host: host.name, path, original } : [];
  });
}

// Explains an HTTP error for a file that the volume of a web server lacks.
import { allMachines } from '#cluster/state.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { FlowExchange } from '#lib/wire/flow.ts';
import { readFile } from '#linux/host/index.ts';
import { hostDirectory, resolveVolumeLocation } from '#node/kubelet/volumePaths.ts';
import { findPodOnHost } from '../hosts/containers.ts';
import { locatePodField } from '../objects.ts';
import { execCommand, sentence, step } from '../steps.ts';
import type { Answer, WhyContext } from '../types.ts';

/** Returns undefined if the path of the request may just as well be the mistake. */
export function explainMissingFile(pod: Pod, { answer }: FlowExchange, context: WhyContext): Answer | undefined {
  const sync = findPodOnHost(pod, context);
  const path = answer?.missingFile;
  if (!sync || !path) return undefined;

  const container = pod.spec.containers.find((each) => resolveVolumeLocation(sync, each, path));
  const place = container && resolveVolumeLocation(sync, container, path);
  if (!place) return undefined;

  const directory = hostDirectory(sync, place.volume);
  const file = directory && `${directory}/${place.inside}`;
  const other = file && allMachines(context.cluster.state).find((host) => readFile(host, file) !== undefined);
  const params = { path, volume: place.volume.name, pod: pod.metadata.name, node: sync.host.name };
  const list = execCommand(pod, `ls ${quoteWord(path)}`, container.name);
  const steps = [step(sentence('storage.missingFile', params), list, 'No such file')];
  const where = [file ? { host: sync.host.name, path: file } : locatePodField(pod, 'volumes', context)];
  if (other === sync.host) return undefined;
  if (!other)
    return answer.status === 403 ? { steps, cause: { text: sentence('storage.noIndex', params), where } } : undefined;

  const found = { ...params, file, other: other.name };
  return {
    steps: [...steps, step(sentence('storage.fileOnHost', found), `sudo ls -l ${quoteWord(file)}`, '', other.name)],
    cause: { text: sentence('storage.otherNode', found), where },
  };
}

// Decides which Pods of a node drain deletes, skips or rejects with an error. Mirrors drain/filters.go.

import { controllerOf, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isNotFound } from '#kubernetes/apimachinery/status.ts';
import { daemonSetOwnerOf, hasLocalStorage, isMirror } from '#kubernetes/apis/core/pod/drain.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import { errorMessage } from '#lib/errors.ts';
import { parseTime } from '#lib/json.ts';
import type { KubectlCall } from '../../call.ts';

interface Verdict {
  deletes: boolean;
  /** The message for the Pod. Pods with the same message are reported together. */
  warning?: string;
  error?: string;
}

type Filter = (pod: KubeObject, call: KubectlCall) => Verdict;

const okay: Verdict = { deletes: true };
const skip: Verdict = { deletes: false };
const refuse = (error: string): Verdict => ({ deletes: false, error });

/** Whether the Pod has been terminating for longer than --skip-wait-for-delete-timeout. */
export function exceedsSkipWaitTimeout({ metadata }: KubeObject, { flags, environment }: KubectlCall): boolean {
  const seconds = flags.int('skip-wait-for-delete-timeout');
  return (
    seconds > 0 &&
    metadata.deletionTimestamp !== undefined &&
    Math.floor((environment.now() - parseTime(metadata.deletionTimestamp)) / 1000) > seconds
  );
}

const skipDeleted: Filter = (pod, call) => (exceedsSkipWaitTimeout(pod, call) ? skip : okay);

const daemonSet: Filter = (pod, call) => {
  const owner = daemonSetOwnerOf(pod);
  if (!owner || isPodTerminal(pod)) return okay;
  try {
    call.factory.request('GET', `/apis/apps/v1/namespaces/${pod.metadata.namespace}/daemonsets/${owner.name}`);
  } catch (error) {
    const message = errorMessage(error);
    return isNotFound(error) && call.flags.bool('force') ? { deletes: true, warning: message } : refuse(message);
  }
  if (!call.flags.bool('ignore-daemonsets'))
    return refuse('DaemonSet-managed Pods (use --ignore-daemonsets to ignore)');
  return { deletes: false, warning: 'ignoring DaemonSet-managed Pods' };
};

const mirrorPod: Filter = (pod) => (isMirror(pod) ? skip : okay);

const localStorage: Filter = (pod, { flags }) => {
  if (!hasLocalStorage(pod) || isPodTerminal(pod)) return okay;
  return flags.bool('delete-emptydir-data')
    ? { deletes: true, warning: 'deleting Pods with local storage' }
    : refuse('Pods with local storage (use --delete-emptydir-data to override)');
};

const unreplicated: Filter = (pod, { flags }) => {
  if (isPodTerminal(pod) || controllerOf(pod)) return okay;
  return flags.bool('force')
    ? { deletes: true, warning: 'deleting Pods that declare no controller' }
    : refuse('Pods that declare no controller (use --force to override)');
};

/** Applied in order until one keeps the Pod. Only the message of the last filter that ran is reported. */
const filters: readonly Filter[] = [skipDeleted, daemonSet, mirrorPod, localStorage, unreplicated];

function verdictOn(pod: KubeObject, call: KubectlCall): Verdict {
  let verdict = okay;
  for (const filter of filters) {
    verdict = filter(pod, call);
    if (!verdict.deletes) break;
  }
  return verdict;
}

export interface PodDeleteList {
  /** The Pods to delete. */
  pods: KubeObject[];
  warning: string;
  errors: Error[];
}

function* groupMessages(results: readonly { pod: KubeObject; text: string | undefined }[]): Generator<string> {
  const byText = new Map<string, string[]>();
  for (const { pod, text } of results) {
    if (text !== undefined) byText.getOrInsert(text, []).push(`${pod.metadata.namespace}/${pod.metadata.name}`);
  }
  for (const [text, names] of byText) yield `${text}: ${names.join(', ')}`;
}

/** Lists the node's Pods and applies the filters. */
export function podsToDelete(call: KubectlCall, node: string): PodDeleteList {
  const selector = call.flags.string('pod-selector');
  const list = call.factory.request('GET', '/api/v1/pods', {
    query: { fieldSelector: `spec.nodeName=${node}`, ...(selector ? { labelSelector: selector } : {}) },
  });
  const results = (list.items as KubeObject[]).map((item) => {
    const pod = { ...item, apiVersion: 'v1', kind: 'Pod' };
    return { pod, verdict: verdictOn(pod, call) };
  });
  return {
    pods: results.filter(({ verdict }) => verdict.deletes).map(({ pod }) => pod),
    warning: [...groupMessages(results.map(({ pod, verdict }) => ({ pod, text: verdict.warning })))].join('; '),
    errors: [...groupMessages(results.map(({ pod, verdict }) => ({ pod, text: verdict.error })))].map(
      (text) => new Error(`cannot delete ${text}`),
    ),
  };
}

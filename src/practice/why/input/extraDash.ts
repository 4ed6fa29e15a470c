// Finds a dash that splits one list item into two. Such a manifest fits its schema, so only a request reveals it.

import { parseRequestInfo } from '#kubernetes/apiserver/route.ts';
import { isObject } from '#lib/json.ts';
import { namespaceFlag, sentence } from '../steps.ts';
import type { Answer, CommandTrace, UserShell, WhyContext } from '../types.ts';
import { findFieldLine, listNodes } from './document.ts';
import { type ManifestDocument, readKustomizationFiles, readManifests } from './files.ts';
import { explainDiagnosis } from './manifest.ts';

const dash = /^( *)- /;
const maxDashes = 8;

/** Returns the lines that start an item which has no key in common with the item before it. */
function listSuspectLines({ lines, value, schema }: ManifestDocument): number[] {
  const found: number[] = [];
  for (const { path, value: items } of listNodes(value, schema).filter((node) => Array.isArray(node.value))) {
    let joined: string[] = [];
    for (const [i, item] of items.entries()) {
      const keys = isObject(item) ? Object.keys(item) : [];
      const continues = joined.length > 0 && keys.length > 0 && !keys.some((key) => joined.includes(key));
      const index = continues ? findFieldLine(lines, `${path}[${i}]`) : undefined;
      if (index !== undefined && dash.test(lines[index] ?? '')) found.push(index);
      joined = continues ? [...joined, ...keys] : keys;
    }
  }
  return found.sort((a, b) => a - b).slice(0, maxDashes);
}

/** Such items can also be intended, as the peers of a NetworkPolicy are. A dash counts only if it has to be removed. */
function findRejectedDash(document: ManifestDocument, isAccepted: (text: string) => boolean): number | undefined {
  const suspects = listSuspectLines(document);
  const isValidWithout = (indexes: readonly number[]): boolean =>
    isAccepted(document.lines.map((line, i) => (indexes.includes(i) ? line.replace(dash, '$1  ') : line)).join('\n'));
  if (suspects.length === 0 || isValidWithout([])) return undefined;

  const only = suspects.find((index) => isValidWithout([index]));
  if (only !== undefined || suspects.length === 1 || !isValidWithout(suspects)) return only;
  return suspects.find((index) => !isValidWithout(suspects.filter((other) => other !== index)));
}

export function findExtraDash(trace: CommandTrace, shell: UserShell, context: WhyContext): Answer | undefined {
  const used = trace.requests.map(({ request }) => parseRequestInfo(request).namespace).findLast(Boolean);
  for (const document of [...readManifests(trace, context), ...readKustomizationFiles(trace, context).resources]) {
    if (document.error !== undefined) continue;

    const line = `kubectl apply --dry-run=server -f -${namespaceFlag(document.value?.metadata?.namespace ? undefined : used)}`;
    const index = findRejectedDash(document, (text) => shell.run(line, text).status === 0);
    if (index !== undefined)
      return explainDiagnosis(document, { text: sentence('slips.extraDash'), index }, trace.host);
  }
  return undefined;
}

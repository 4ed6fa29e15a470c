// A `cka-lab:` notice is a certain cause: the lab lacks something that a real cluster has.
import { listNotices } from '#cluster/notices.ts';
import { listReportedLimits } from '#kubernetes/addons/controllers/limitEvents.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { downloadAdvice, type LimitNotice, parseLimitNotice } from '#lib/unsimulated/notice.ts';
import { describeStep, nameOf } from './objects.ts';
import { sentence } from './steps.ts';
import type { Answer, Cause, CommandTrace, WhyContext } from './types.ts';

const listLimits = (lines: readonly string[]): LimitNotice[] => lines.flatMap((line) => parseLimitNotice(line) ?? []);

const toCause = ({ subject, alternative }: LimitNotice): Cause => ({
  text: sentence('limits.notSimulated', { subject, alternative: alternative || '<none>' }),
  where: [{ text: sentence('limits.lab') }],
  kind: 'limit',
});

/** Returns the cause for the last notice among these lines, which is the closest to the failure. */
export function findLimitCause(lines: readonly string[]): Cause | undefined {
  const limit = listLimits(lines).at(-1);
  return limit && toCause(limit);
}

export const isLimitCause = (cause: Cause | undefined): boolean => cause?.kind === 'limit';

/** The lab is offline, so it cannot know whether a file exists on a site that it lacks, such as that of a course. */
function findOfflineDownload({ command, output }: CommandTrace): LimitNotice | undefined {
  const host = /https:\/\/([\w.-]+\.[a-z]{2,})\/\S*\.(?:ya?ml|sh|tgz|gz|zip)\b/.exec(command)?.[1];
  const isUnresolved = /no such host|(not|unable to) resolve host/.test(output);
  return host && isUnresolved && output.includes(host)
    ? {
        subject: `downloading from ${host}`,
        alternative: downloadAdvice,
      }
    : undefined;
}

/** Returns the cause if a command has printed a notice about itself, or needs the internet in the sandbox. */
export function findCommandLimit(trace: CommandTrace, { cluster }: WhyContext): Cause | undefined {
  const { output, status } = trace;
  // The notices about the settings of components follow whichever command comes next.
  const unrelated = listNotices(cluster.state);
  const limits = listLimits(output.split('\n').filter((line) => !unrelated.includes(line.trimEnd())));
  // helm ignores a value that is not simulated, so a failure has another cause.
  const limit =
    limits.findLast(({ subject }) => !status || !subject.startsWith('setting ')) ??
    (status && cluster.state.isSandbox ? findOfflineDownload(trace) : undefined);
  return limit && toCause(limit);
}

/** Returns undefined unless a controller presently reports that the object uses something that is not simulated. */
export function explainObjectLimit(object: KubeObject, { cluster }: WhyContext): Answer | undefined {
  const memories = cluster.state.hosts
    .flatMap(({ pods }) => Object.values(pods))
    .flatMap(({ containers }) => Object.values(containers).map(({ run }) => run?.memory));
  const conditions: { message?: string }[] = Array.isArray(object.status?.conditions) ? object.status.conditions : [];
  const cause = findLimitCause([
    ...conditions.map((condition) => String(condition?.message)),
    ...memories.flatMap((memory) => listReportedLimits(memory, object)),
  ]);
  const text = sentence('limits.reported', { object: nameOf(object) });
  return cause && { steps: [describeStep(text, object, 'NotSimulated')], cause };
}

// The output of `kubectl describe job`.
import { errorMessage } from '#lib/errors.ts';
import { humanDuration } from '#lib/go/duration.ts';
import { parseTime } from '#lib/json.ts';
import { formatSelector, fromLabelSelector } from '../../../apimachinery/labels.ts';
import type { Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { orUnset, writeController, writeLabelsAndAnnotations, writeName } from '../../describe/metadata.ts';
import { writePodTemplate } from '../../describe/podTemplate.ts';
import type { Job, LabelSelector } from '../../types.ts';

const maxIndexesLength = 50;

/** Truncates a long index list at the first comma after 50 characters. */
function indexesText(indexes: string): string {
  if (indexes === '') return '<none>';
  const comma = indexes.indexOf(',', maxIndexesLength);
  return comma < 0 ? indexes : `${indexes.slice(0, comma + 1)}...`;
}

function writeSpec(out: DescribeWriter, { spec }: Job): void {
  if (spec.parallelism !== undefined) out.field('Parallelism', spec.parallelism);
  out.field('Completions', orUnset(spec.completions));
  if (spec.completionMode !== undefined) out.field('Completion Mode', spec.completionMode);
  if (spec.suspend !== undefined) out.field('Suspend', spec.suspend);
  if (spec.backoffLimit !== undefined) out.field('Backoff Limit', spec.backoffLimit);
  if (spec.ttlSecondsAfterFinished !== undefined) out.field('TTL Seconds After Finished', spec.ttlSecondsAfterFinished);
}

function writeTimes(out: DescribeWriter, { spec, status }: Job): void {
  const { startTime, completionTime } = status ?? {};
  if (startTime) out.field('Start Time', out.time(startTime));
  if (completionTime) out.field('Completed At', out.time(completionTime));
  if (startTime && completionTime)
    out.field('Duration', humanDuration(parseTime(completionTime) - parseTime(startTime)));
  if (spec.activeDeadlineSeconds !== undefined) out.field('Active Deadline Seconds', `${spec.activeDeadlineSeconds}s`);
}

function writePods(out: DescribeWriter, { spec, status }: Job): void {
  const { active = 0, ready, succeeded = 0, failed = 0 } = status ?? {};
  out.field(
    'Pods Statuses',
    `${active} Active${ready === undefined ? '' : ` (${ready} Ready)`} / ${succeeded} Succeeded / ${failed} Failed`,
  );
  if (spec.completionMode === 'Indexed') out.field('Completed Indexes', indexesText(status?.completedIndexes ?? ''));
}

/** Formats a Job's selector. A missing selector matches no Pods and is formatted as an empty string. */
export function formatJobSelector(selector: LabelSelector | undefined): string {
  try {
    return formatSelector(fromLabelSelector(selector));
  } catch (error) {
    return `Failed to get selector: ${errorMessage(error)}`;
  }
}

export const jobDescriber: Describer<Job> = {
  resource: 'jobs.batch',
  describe(job, out) {
    writeName(out, job);
    out.field('Selector', formatJobSelector(job.spec.selector));
    writeLabelsAndAnnotations(out, job);
    writeController(out, job);
    writeSpec(out, job);
    writeTimes(out, job);
    writePods(out, job);
    writePodTemplate(out, job.spec.template);
  },
};

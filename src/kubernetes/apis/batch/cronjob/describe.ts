// The output of `kubectl describe cronjob`.
import type { Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { formatTrueFalse, orNone, orUnset, writeLabelsAndAnnotations, writeName } from '../../describe/metadata.ts';
import { writePodTemplate } from '../../describe/podTemplate.ts';
import type { CronJob, JobSpec } from '../../types.ts';
import { formatJobSelector } from '../job/describe.ts';

const seconds = (value: number | undefined): string => (value === undefined ? '<unset>' : `${value}s`);

function writeJobTemplate(
  out: DescribeWriter,
  { selector, parallelism, completions, activeDeadlineSeconds, template }: JobSpec,
): void {
  out.field('Selector', selector ? formatJobSelector(selector) : '<unset>');
  out.field('Parallelism', orUnset(parallelism));
  out.field('Completions', orUnset(completions));
  if (activeDeadlineSeconds !== undefined) out.field('Active Deadline Seconds', seconds(activeDeadlineSeconds));
  writePodTemplate(out, template);
}

export const cronJobDescriber: Describer<CronJob> = {
  resource: 'cronjobs.batch',
  describe(cronJob, out) {
    const { spec, status } = cronJob;
    writeName(out, cronJob);
    writeLabelsAndAnnotations(out, cronJob);
    out.field('Schedule', spec.schedule);
    out.field('Concurrency Policy', spec.concurrencyPolicy ?? '');
    out.field('Suspend', spec.suspend === undefined ? '<unset>' : formatTrueFalse(spec.suspend));
    out.field('Time Zone', orUnset(spec.timeZone));
    out.field('Successful Job History Limit', orUnset(spec.successfulJobsHistoryLimit));
    out.field('Failed Job History Limit', orUnset(spec.failedJobsHistoryLimit));
    out.field('Starting Deadline Seconds', seconds(spec.startingDeadlineSeconds));
    writeJobTemplate(out, spec.jobTemplate.spec);
    out.field('Last Schedule Time', status?.lastScheduleTime ? out.time(status.lastScheduleTime) : '<unset>');
    out.field('Active Jobs', orNone((status?.active ?? []).map(({ name }) => name).join(', ')));
  },
};

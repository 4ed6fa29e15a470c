// The table row of a HorizontalPodAutoscaler, including current and target metric values.
import type { TableContext, TableRowCell } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type {
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
  ResourceMetricSource,
} from '../../types.ts';
import { metricSourceOf } from './metrics.ts';

const unknown = '<unknown>';
const maxShownMetrics = 2;

const percent = (value: number | undefined, absent: string): string => (value === undefined ? absent : `${value}%`);

/** Formats a resource metric with its name. The target is a value or a percentage of the request. */
function resourceText(source: ResourceMetricSource, current: MetricValueStatus | undefined): string {
  const { target } = source;
  if (target.averageValue !== undefined)
    return `${source.name}: ${current?.averageValue ?? unknown}/${target.averageValue}`;
  return `${source.name}: ${percent(current?.averageUtilization, unknown)}/${percent(target.averageUtilization, '<auto>')}`;
}

function metricText(metric: MetricSpec, status: MetricStatus | undefined): string {
  const source = metricSourceOf(metric);
  const current: MetricValueStatus | undefined = metricSourceOf(status)?.current;
  const target: Partial<MetricTarget> = source?.target ?? {};
  switch (metric.type) {
    case 'Resource':
    case 'ContainerResource':
      return resourceText(source, current);
    case 'Pods':
      return `${current?.averageValue ?? unknown}/${target.averageValue}`;
    case 'Object':
    case 'External':
      return target.averageValue === undefined
        ? `${current?.value ?? unknown}/${target.value}`
        : `${current?.averageValue ?? unknown}/${target.averageValue} (avg)`;
    default:
      return '<unknown type>';
  }
}

export function formatMetricTargets(autoscaler: HorizontalPodAutoscaler): string {
  const metrics = autoscaler.spec?.metrics ?? [];
  if (metrics.length === 0) return '<none>';
  const texts = metrics.map((metric, i) => metricText(metric, autoscaler.status?.currentMetrics?.[i]));
  return texts.length > maxShownMetrics
    ? `${texts.slice(0, maxShownMetrics).join(', ')} + ${texts.length - maxShownMetrics} more...`
    : texts.join(', ');
}

export function autoscalerRow(autoscaler: HorizontalPodAutoscaler, { now }: TableContext): TableRowCell[] {
  const { spec, status } = autoscaler;
  return [
    autoscaler.metadata.name,
    `${spec.scaleTargetRef?.kind}/${spec.scaleTargetRef?.name}`,
    formatMetricTargets(autoscaler),
    spec.minReplicas === undefined ? '<unset>' : String(spec.minReplicas),
    spec.maxReplicas,
    status?.currentReplicas ?? 0,
    ageOf(autoscaler, now),
  ];
}

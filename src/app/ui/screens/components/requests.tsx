// The requests view: traces each request between containers from its client through a Service to the server that
// responded.
import { Box } from 'ink';
import { Fragment } from 'react';
import { describeRequestOutcome, type TracedRequest } from '#practice/live/trace/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { useColumnWidth } from '../../frame/layout.tsx';
import { Paragraph } from '../../frame/text.tsx';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { Arrow, arrowWidth, DiagramBox, TraceList } from './boxes.tsx';

/** Outcomes in which the request never reaches the last box. A request denied on egress stops before the second box. */
const undeliveredKinds = new Set(['egress', 'nobody', 'ingress', 'refused', 'lost']);

function RequestPath({ request }: { request: TracedRequest }) {
  const app = useApp();
  const width = useColumnWidth();
  const { rule, policies, kind } = request;
  const policyLine = app.translate('parts.request.policies', { policies: policies.join(', ') });
  const ruleLines = [...(rule === undefined ? [] : [rule]), ...(policies.length > 0 ? [policyLine] : [])];
  const gaps = rule ? 2 : 1;
  const side = Math.floor((width - gaps * arrowWidth) * 0.3);
  const boxes = [
    { role: 'client', title: request.client, lines: [request.said], width: side },
    ...(rule
      ? [{ role: 'service', title: request.asked, lines: ruleLines, width: width - 2 * (side + arrowWidth) }]
      : []),
    {
      role: 'server',
      title: request.server ?? '?',
      lines: [request.answer, ...(rule ? [] : ruleLines)],
      isOff: !request.isAnswered,
      width: rule ? side : width - side - arrowWidth,
    },
  ];
  const closed = !undeliveredKinds.has(kind) ? gaps : kind === 'egress' ? 0 : gaps - 1;
  return (
    <Box flexShrink={0}>
      {boxes.map((box, gap) => (
        <Fragment key={box.role}>
          <DiagramBox box={box} width={box.width} rows={2} />
          {gap < gaps && <Arrow>{gap > closed ? '' : gap === closed ? '━━×' : '━━━▶'}</Arrow>}
        </Fragment>
      ))}
    </Box>
  );
}

export function Requests({ requests, index }: { requests: readonly TracedRequest[]; index: number }) {
  const app = useApp();
  const width = useColumnWidth();
  const selected = requests[index];
  const columnWidth = (field: 'client' | 'asked'): number =>
    Math.min(Math.floor(width / 4), Math.max(0, ...requests.map((request) => widthOf(request[field]))));
  const clientWidth = columnWidth('client');
  const askedWidth = columnWidth('asked');
  const formatRow = ({ client, asked, said, answer }: TracedRequest): string => {
    const path = ` ${fitToWidth(client, clientWidth)} → ${fitToWidth(asked, askedWidth)}  `;
    return `${path}${fitToWidth(said, Math.max(8, Math.floor((width - 1 - widthOf(path)) * 0.6)))}  ${answer}`;
  };
  const outcome = selected
    ? describeRequestOutcome(selected, app.deps.translations)
    : app.translate('parts.request.none');
  return (
    <>
      {selected && <RequestPath request={selected} />}
      <TraceList items={requests} index={index} format={formatRow} />
      <Paragraph minHeight={4}>{outcome}</Paragraph>
    </>
  );
}

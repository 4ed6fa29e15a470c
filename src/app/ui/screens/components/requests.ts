// The requests view: traces each request between containers from its client through a Service to the server that
// responded.
import { type Cluster, type TracedRequest, listTracedRequests, describeRequestOutcome } from '#practice/trace/index.ts';
import type { Translations } from '#practice/i18n/index.ts';
import { firstVisibleRow } from '../../frame/list.ts';
import type { Theme } from '../../text/theme.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { joinHorizontally, renderBox } from './boxes.ts';

/** Outcomes in which the request never reaches the last box. A request denied on egress stops before the second box. */
const undeliveredKinds = new Set(['egress', 'nobody', 'ingress', 'refused', 'lost']);

const arrow = 4;

export class RequestsViewState {
  private seen: readonly TracedRequest[] = [];
  /** Index of the selected request, counted back from the latest. */
  private back = 0;

  constructor(
    private readonly cluster: () => Cluster,
    private readonly translations: Translations,
  ) {}

  move(by: number): void {
    this.back = Math.max(0, Math.min(this.seen.length - 1, this.back - by));
  }

  live(): void {
    this.back = 0;
  }

  get position(): string {
    const { seen, back, translations } = this;
    return seen.length === 0
      ? translations.format('parts.live')
      : translations.format('parts.request.position', { number: seen.length - back, count: seen.length });
  }

  private boxes(request: TracedRequest, width: number, theme: Theme): string[] {
    const { translations } = this;
    const rules = [
      request.rule,
      request.policies.length > 0
        ? translations.format('parts.request.policies', { policies: request.policies.join(', ') })
        : undefined,
    ];
    const ruleLines = rules.filter((line) => line !== undefined);
    const drawn = [
      { title: request.client, lines: [request.said] },
      ...(request.rule ? [{ title: request.asked, lines: ruleLines }] : []),
      {
        title: request.server ?? '?',
        lines: [request.answer, ...(request.rule ? [] : ruleLines)],
        isOff: !request.isAnswered,
      },
    ];
    const gaps = drawn.length - 1;
    const closed = !undeliveredKinds.has(request.kind) ? gaps : request.kind === 'egress' ? 0 : gaps - 1;
    const between = (row: number, gap: number): string =>
      row !== 1 || gap > closed ? ' '.repeat(arrow) : gap === closed ? '━━✗ ' : '━━━▶';
    const side = Math.floor((width - gaps * arrow) * 0.3);
    const widths = gaps === 2 ? [side, width - 2 * (side + arrow), side] : [side, width - side - arrow];
    return joinHorizontally(
      drawn.map((each, i) => renderBox(each, widths[i] as number, 2, theme)),
      between,
    );
  }

  private rows(width: number, height: number, theme: Theme): string[] {
    const { seen } = this;
    const chosen = seen.length - 1 - this.back;
    const first = firstVisibleRow(seen.length, height, chosen);
    const widest = (of: (request: TracedRequest) => string, most: number): number =>
      Math.min(most, Math.max(0, ...seen.map((request) => widthOf(of(request)))));
    const [client, asked] = [
      widest((each) => each.client, Math.floor(width / 4)),
      widest((each) => each.asked, Math.floor(width / 4)),
    ];
    return seen.slice(first, first + height).map((request, i) => {
      const isChosen = first + i === chosen;
      const way = `${isChosen ? '>' : ' '} ${fitToWidth(request.client, client)} → ${fitToWidth(request.asked, asked)}  `;
      const line = fitToWidth(
        `${way}${fitToWidth(request.said, Math.max(8, Math.floor((width - widthOf(way)) * 0.6)))}  ${request.answer}`,
        width,
      );
      return isChosen ? theme.chosen(line) : line;
    });
  }

  draw(width: number, height: number, theme: Theme): string[] {
    this.seen = listTracedRequests(this.cluster());
    const now = this.seen.at(-1 - this.back) ?? this.seen.at(-1);
    const explanation = wrapSpans(
      [{ text: now ? describeRequestOutcome(now, this.translations) : this.translations.format('parts.request.none') }],
      width,
    );
    const rule = theme.quiet('─'.repeat(width));
    const head = now ? this.boxes(now, width, theme) : [];
    const available = Math.max(4, explanation.length);
    const list = Math.max(1, height - head.length - available - 2);
    const rows = this.rows(width, list, theme);
    return [
      ...head,
      rule,
      ...rows,
      ...Array<string>(list - rows.length).fill(''),
      rule,
      ...explanation,
      ...Array<string>(available - explanation.length).fill(''),
    ].slice(0, height);
  }
}

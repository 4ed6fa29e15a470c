// The panel that ends a day: what it has gained, a slip that it has cleared, and a sprint record.
import { type DayFact, type Gain, isFullGain } from '#practice/progress/study/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import { renderDayFacts } from '../../text/dayFacts.ts';
import { renderGainRows } from '../../text/gains.ts';
import { renderGainMark } from '../../text/glyphs.ts';

/** The limit keeps the end of a day quick to read. `cka-lab plan` lists all gains. */
const maxRows = 5;

export interface DayGains {
  gains: readonly Gain[];
  facts: readonly DayFact[];
}

/** Without the gap below the title. A day that has gained nothing has no panel. */
export function measureGainPanel({ gains, facts }: DayGains): number {
  const rows = Math.min(maxRows, gains.length) + Math.min(1, facts.length);
  return rows > 0 ? panelRows + rows : 0;
}

export function GainPanel({ gains, facts, height, gap }: DayGains & { height: number; gap: number }) {
  const app = useApp();
  const style = useTextStyle();
  const notes = renderDayFacts(facts, style);
  const shown = gains.slice(0, height - panelRows - notes.length);
  const marks = gains.slice(shown.length).map((gain) => renderGainMark(isFullGain(gain), app.theme));
  const more = `${marks.join('')} ${app.theme.quiet(app.translate('home.more', { count: marks.length }))}`;

  return (
    <Panel title={app.translate('gains.title')} note={marks.length > 0 ? more : ''} gaps={[1, gap]}>
      <Lines lines={[...renderGainRows(shown, style), ...notes]} />
    </Panel>
  );
}

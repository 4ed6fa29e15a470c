// The Skills panel of Home: one bar for each domain.
import type { SkillChange } from '#practice/progress/study/index.ts';
import type { LossView } from '#practice/session/index.ts';
import { useApp } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { Panel } from '../../frame/panel.tsx';
import { Lines, useTextStyle } from '../../frame/text.tsx';
import {
  findFirstSkill,
  groupByDomain,
  type RatedSkill,
  renderBarLegend,
  renderDomainBars,
} from '../../text/skillBars.ts';
import { formatStarGain } from '../../text/stars.ts';

export interface SkillSelection {
  skills: readonly RatedSkill[];
  tried: ReadonlySet<string>;
  /** With today's gains. */
  changes: readonly SkillChange[];
  /** The IDs of the skills that the plan has next, in its order. */
  planned: readonly string[];
  selected: RatedSkill | undefined;
  /** The list of skills shows each open loss below its main skill. Selecting one also selects that skill. */
  losses: readonly LossView[];
  selectedLoss: LossView | undefined;
  onSelect(skill: RatedSkill, loss?: LossView): void;
}

/** `gap` is the number of blank rows below the title line. A click opens the skills of that domain. */
export function DomainPanel({
  skills,
  tried,
  changes,
  planned,
  selected,
  onSelect,
  gap,
}: SkillSelection & { gap: number }) {
  const app = useApp();
  const style = useTextStyle();
  const click = ({ y }: { y: number }): void => {
    const row = groupByDomain(skills)[y];
    const skill = row && findFirstSkill(row, planned);
    if (skill) onSelect(skill);
  };

  const gain = formatStarGain(changes, style);
  const title = [
    app.theme.strong(app.translate(selected ? 'map.domains' : 'map.title')),
    app.translate('map.triedCount', { count: tried.size, total: skills.length }),
    gain && `${gain} ${app.theme.quiet(app.translate('estimate.today'))}`,
  ];

  return (
    <Panel title={title.filter(Boolean).join('  ')} note={renderBarLegend(skills, style)} gaps={[1, gap]}>
      <Region onClick={click}>
        <Lines lines={renderDomainBars(skills, tried, style, selected?.domain)} />
      </Region>
    </Panel>
  );
}

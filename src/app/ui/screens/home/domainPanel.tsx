// The Skills panel of Home: one bar for each domain.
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

export interface SkillSelection {
  skills: readonly RatedSkill[];
  /** The IDs of the skills that the plan has next, in its order. */
  planned: readonly string[];
  selected: RatedSkill | undefined;
  /** The list of skills shows each open loss below its main skill. Selecting one also selects that skill. */
  losses: readonly LossView[];
  selectedLoss: LossView | undefined;
  onSelect(skill: RatedSkill, loss?: LossView): void;
}

/** `gap` is the number of blank rows below the title line. A click opens the skills of that domain. */
export function DomainPanel({ skills, planned, selected, onSelect, gap }: SkillSelection & { gap: number }) {
  const app = useApp();
  const style = useTextStyle();
  const click = ({ y }: { y: number }): void => {
    const row = groupByDomain(skills)[y];
    const skill = row && findFirstSkill(row, planned);
    if (skill) onSelect(skill);
  };

  return (
    <Panel
      title={app.translate(selected ? 'map.domains' : 'map.title')}
      note={renderBarLegend(skills, style)}
      gaps={[1, gap]}
    >
      <Region onClick={click}>
        <Lines lines={renderDomainBars(skills, style, selected?.domain)} />
      </Region>
    </Panel>
  );
}

// The laws of the transitions between activities. Each is checked from the screens, the keys and `--json` alone.
import { type FooterKey, findSelectedRow, type HomeRow, isToDo, type SeenScreen } from './screen.ts';

const laws = {
  1: 'An offered key works',
  2: 'Solving moves on',
  3: 'Enter reaches every loss',
  4: 'Screens agree with what happened',
  5: 'Work is kept, or the user is asked',
  6: 'Only help is called help',
  7: 'Back goes back',
  8: 'One row for each task',
  9: 'Reports blame only what the progress has',
};

const isLab = ({ kind, label }: SeenScreen): boolean => kind === 'task' && label === 'LAB';

function nameOrigin({ kind, label, text }: SeenScreen): string | undefined {
  // The skills, which each have their level, are a part of Home.
  if (kind === 'section') return /[·□◧■] (not yet|learned|practiced|proven)/.test(text) ? 'home' : label;
  return kind === 'home' || kind === 'report' ? kind : undefined;
}

export class Laws {
  readonly violations: string[] = [];
  /** The unsolved task in which the user has earned a tick. */
  work: { title: string; ticks: number } | undefined;
  isFirstDay = true;
  private origin = 'home';
  /** The lab that was solved last, until the user opens another task. */
  private justSolved: string | undefined;
  /** The titles whose last result was a solve without the solution. */
  private readonly solved = new Set<string>();
  /** Generated tasks can share a title. */
  private readonly ambiguous = new Set<string>();
  private readonly met = new Set<string>();
  /** The titles whose solution the user has opened in the attempt, or was warned about. */
  private readonly helped = new Set<string>();
  private readonly finished = new Set<string>();
  private openedRow: HomeRow | undefined;

  report(law: keyof typeof laws, what: string, { text }: Pick<SeenScreen, 'text'>): void {
    const heading = `Law ${law} (${laws[law]}): ${what}`;
    if (!this.violations.some((known) => known.startsWith(heading))) this.violations.push(`${heading}\n${text}`);
  }

  appOpened(screen: SeenScreen): void {
    this.origin = 'home';
    this.justSolved = undefined;
    this.checkHome(screen, true);
  }

  /** Call when the user has typed in a task, and the ticks have followed. */
  worked(before: SeenScreen, after: SeenScreen): void {
    if (isLab(after) && !after.isSolved && after.ticks > before.ticks)
      this.work = { title: after.title, ticks: after.ticks };
    this.checkTask(before, after);
  }

  pressed(before: SeenScreen, key: FooterKey, after: SeenScreen): void {
    if (before.kind === 'question' && key.key === 'y') this.work = undefined;
    if (key.label === 'Solution' && before.label !== 'EXAM') this.helped.add(before.title);
    if (before.kind !== 'question') this.openedRow = key.key === 'Enter' ? findSelectedRow(before) : undefined;

    this.checkKey(before, key, after);
    this.checkBack(before, key, after);
    this.checkTask(before, after);
    this.checkResult(after);
    this.checkHome(after, !['home', 'question', 'other'].includes(before.kind));
    this.origin = nameOrigin(after) ?? this.origin;
  }

  private checkKey(before: SeenScreen, key: FooterKey, after: SeenScreen): void {
    const name = `${key.key} (${key.label})`;
    const row = findSelectedRow(before);
    if (/setup failed|internal error|\bundefined\b|Cannot read/.test(after.text))
      this.report(1, `${name} leads to an error`, after);

    // Any row can be selected during an exam, and then says why it must wait. Docs and the settings confirm in a message.
    const isRefused = after.message !== '' && after.kind === before.kind && !/during an exam/.test(after.message);
    if (key === before.main && isRefused && before.kind !== 'other') this.report(1, `${name} is refused`, after);
    if (row?.kind === 'Tutorial' && /sandbox/.test(after.message))
      this.report(4, 'a tutorial is called the sandbox', after);
    if (key.key === 'Enter' && row?.title.startsWith('Continue') && after.kind === 'report')
      this.report(4, '"Continue" ends the exam', before);

    const endsDay = key.key === 'Enter' && /▌ +Home +(Nothing else is planned|Today's list is done)/.test(before.text);
    if (endsDay && /^ Today ─/m.test(after.text) && after.rows.some(isToDo))
      this.report(4, 'the day was said to be over, but Home has a row to do', after);
  }

  private checkBack(before: SeenScreen, key: FooterKey, after: SeenScreen): void {
    const isActivity = ['LAB', 'TEST', 'FINAL CHECK', 'DRILLS', 'SPRINT'].includes(before.label);
    const reached = nameOrigin(after);
    if (isActivity && key.key === 'F6' && key.label === 'Back' && reached && reached !== this.origin)
      this.report(7, `Back leads to ${reached} instead of ${this.origin}`, after);
  }

  private checkTask(before: SeenScreen, after: SeenScreen): void {
    const { kind, label, title, isSolved, ticks } = after;
    if (kind !== 'task' || !['LAB', 'TEST', 'FINAL CHECK', 'EXAM'].includes(label)) return;
    const isOpened = before.kind !== 'task' && before.title !== title;
    const { work, openedRow } = this;

    if (isOpened && openedRow && isToDo(openedRow) && isSolved)
      this.report(2, 'a row to do opens a solved task', after);
    if (work && (title !== work.title || label !== 'LAB' || (isOpened && ticks === 0 && !isSolved))) {
      this.report(5, 'work was replaced without a question', after);
      this.work = undefined;
    }
    if (isOpened && label === 'TEST' && this.met.has(title)) this.ambiguous.add(title);
    if (label === 'EXAM') this.solved.clear();
    this.met.add(title);

    if (!isSolved && this.finished.delete(title)) this.helped.delete(title);
    if (/saw the solution/.test(after.text)) this.helped.add(title);
    if (isSolved) this.finished.add(title);
    if (isSolved) this.work = undefined;
    else {
      this.solved.delete(title);
      this.justSolved = undefined;
    }
  }

  private checkResult(result: SeenScreen): void {
    const { kind, text, title, label, isSolved } = result;
    if (kind === 'report')
      for (const row of text.matchAll(/^ . +\d+ {2}. {2}(.{1,36})/gm)) this.met.add(row[1]!.trim());
    if (kind !== 'result' || !isSolved) return;

    const isHelped = text.includes('With the solution');
    if (isHelped && !this.helped.has(title)) this.report(6, 'a solve is called helped without a warning', result);

    this.work = undefined;
    this.finished.add(title);
    this.justSolved = label === 'LAB' ? title : undefined;
    if (!isHelped) this.solved.add(title);
    if (!this.ambiguous.has(title) && text.includes(`▌ Lab       ${title}`))
      this.report(2, 'the solved task is offered next', result);
  }

  /** `isArrival` is set if the user has not moved the selection yet. */
  private checkHome(home: SeenScreen, isArrival: boolean): void {
    const { kind, rows, text, main } = home;
    if (kind !== 'home') return;
    const selected = findSelectedRow(home);
    const isDistinct = selected?.kind === 'Lab' && !this.ambiguous.has(selected.title);

    if (isArrival && this.work && !selected?.title.includes(this.work.title.slice(0, 20)))
      this.report(5, 'Home does not select the task in progress', home);
    if (isDistinct && main && isToDo(selected) && selected.title === this.justSolved)
      this.report(2, 'Home offers the task that was just solved', home);
    if (isDistinct && this.solved.has(selected.title) && /did not solve it|[Nn]ot solved\.|You lost \d/.test(text))
      this.report(4, 'a solved task is called unsolved', home);
    if (this.isFirstDay && /yesterday/.test(text)) this.report(4, "today's work is called yesterday's", home);

    const started = rows.find(({ right }) => right === 'in progress');
    if (rows.some((row) => isToDo(row) && row.title === started?.title && row.kind === started.kind))
      this.report(8, 'a task is both in progress and to do', home);
  }
}

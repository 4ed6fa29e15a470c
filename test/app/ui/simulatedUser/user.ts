// A user who reads only the screen. They mostly press the highlighted key, and solve, half solve, copy or abandon tasks.
import type { Choices } from '../../../practice/diagnosis/mutation/random.ts';
import { keys } from '../window.tsx';
import { listFalseBlame } from './blame.ts';
import type { Computer } from './computer.ts';
import { Laws } from './laws.ts';
import { type FooterKey, findSelectedRow, readScreen, type SeenScreen } from './screen.ts';

const keyCodes: Readonly<Record<string, string>> = {
  ...{ Enter: '\r', Esc: keys.escape, Tab: '\t', Space: ' ', Home: '\x1b[H', End: '\x1b[F', Up: keys.up },
  ...{ '↑↓': keys.down, '→': keys.right, '←': keys.left, '←→': keys.right, '←↑↓→': keys.right },
  ...{ F1: keys.f1, F2: keys.f2, F3: keys.f3, F4: keys.f4, F5: keys.f5, F6: keys.f6, F7: keys.f7, F8: keys.f8 },
  ...{ F9: keys.f9, F10: keys.f10 },
};

const encodeKey = (key: string): string =>
  keyCodes[key] ?? key.replace(/^\^([A-Z]) ?/, (_, letter: string) => String.fromCharCode(letter.charCodeAt(0) - 64));

export class SimulatedUser {
  readonly laws = new Laws();
  /** What the user has done, for the report of a failure. */
  readonly log: string[] = [];
  private screen = readScreen('');
  /** What the user has looked at on Home in this visit and does not return to, such as drills and tutorials. */
  private readonly passedOver = new Set<string>();

  constructor(
    private readonly computer: Computer,
    private readonly choices: Choices,
  ) {}

  /** Ends with a visit after more than a week, when the plan has forgotten the exam. */
  async live(steps: number): Promise<void> {
    await this.returnAfter(0);
    for (let step = 0; step < steps; step++) {
      if (this.computer.hasQuit || this.choices.oneIn(20))
        await this.returnAfter([0, 0, 1, 2, 7][this.choices.below(5)]!);
      else await this.act();
    }
    for (const days of [1, 7]) await this.returnAfter(days);
    this.computer.quitApp();
    for (const text of await listFalseBlame(this.computer)) this.laws.report(9, text, { text: '' });
  }

  private async returnAfter(days: number): Promise<void> {
    const { computer, laws } = this;
    computer.quitApp();
    if (this.log.length > 0 && !laws.work && this.choices.oneIn(3)) await this.followReport();
    computer.wait(days * 86_400 + 300);
    if (days > 0) laws.isFirstDay = false;
    this.passedOver.clear();

    this.log.push(`returns after ${days} days`);
    this.screen = readScreen(await computer.openApp());
    laws.appOpened(this.screen);
    await this.readReasons();
  }

  /** Runs the commands that the report of the last exam recommends. */
  private async followReport(): Promise<void> {
    const { computer } = this;
    if (computer.session.exam.isRunning || computer.session.exam.reports().length === 0) return;

    const { output } = await computer.run('exam', 'report');
    for (const [, command = ''] of output.matchAll(/Run `[^`]*?(exam [^`]*)`/g)) {
      this.log.push(`cka-lab ${command}`);
      const { status, output: text } = await computer.run(...command.split(' '));
      if (status !== 0) this.laws.report(1, `\`cka-lab ${command}\` exits with ${status}`, { text });
    }
  }

  /** Home gives the reason for the selected row only. */
  private async readReasons(): Promise<void> {
    const first = findSelectedRow(this.screen);
    const below = first ? this.screen.rows.length - this.screen.rows.indexOf(first) - 1 : 0;
    for (const key of ['↑↓', 'Up']) for (let count = 0; count < below; count++) await this.press(key);
  }

  private async press(wanted: FooterKey | string): Promise<void> {
    const before = this.screen;
    const key =
      typeof wanted === 'string'
        ? (before.keys.find((one) => one.key === wanted) ?? { key: wanted, label: '' })
        : wanted;

    this.log.push(`${before.kind} ${before.title}: ${key.key} ${key.label}`);
    this.screen = readScreen(await this.computer.press(encodeKey(key.key)));
    if (!this.computer.hasQuit) this.laws.pressed(before, key, this.screen);
  }

  private async pressAny(): Promise<void> {
    const { keys: offered } = this.screen;
    await this.press(offered[this.choices.below(Math.max(1, offered.length))] ?? 'Esc');
  }

  private async goBack(): Promise<void> {
    await this.press(this.screen.keys.findLast(({ key }) => key === 'Esc' || key === 'F6') ?? 'F6');
  }

  private async act(): Promise<void> {
    const { choices, screen } = this;
    const { kind, label, main } = screen;

    if (kind === 'question') await this.press(choices.oneIn(2) && /\by /.test(screen.text.slice(-80)) ? 'y' : main!);
    else if (kind === 'task' && ['LAB', 'TEST', 'FINAL CHECK'].includes(label) && !screen.isSolved)
      await this.workOnTask();
    else if (label === 'EXAM' && (kind === 'task' || (kind === 'examList' && choices.oneIn(2))))
      await this.finishExam();
    else if (kind === 'report') await this.chooseOnReport();
    else if (kind === 'home') await this.chooseOnHome();
    else if (kind === 'section' && choices.oneIn(2)) await this.press('1');
    else if (choices.oneIn(5)) await this.pressAny();
    else if (main && (kind !== 'task' || screen.isSolved) && (kind !== 'other' || choices.oneIn(2)))
      await this.press(main);
    else await this.goBack();
  }

  private async chooseOnHome(): Promise<void> {
    const { choices, screen, passedOver } = this;
    const row = findSelectedRow(screen);

    // A test with lost points is the last row.
    if (row && !passedOver.has('End') && choices.oneIn(2)) {
      passedOver.add('End');
      await this.press('End');
      await this.press(/ of 100$/.test(findSelectedRow(this.screen)?.right ?? '') ? 'Enter' : 'Home');
    } else if (choices.oneIn(this.log.some((line) => line.startsWith('report')) ? 6 : 3)) await this.openLastReport();
    else if (choices.oneIn(8)) await this.pressAny();
    else if (!row) await this.press('Esc');
    else if (!screen.main || passedOver.has(row.title) || choices.oneIn(6)) await this.press('↑↓');
    else {
      if (['Drills', 'Tutorial'].includes(row.kind)) passedOver.add(row.title);
      await this.press(screen.main);
    }
  }

  private async openLastReport(): Promise<void> {
    await this.press('5');
    if (!this.screen.text.includes('Previous exams')) return;
    await this.press('End');
    await this.press('Enter');
  }

  private async chooseOnReport(): Promise<void> {
    const choice = this.choices.below(9);
    if (choice < 3) await this.repairWithEnter();
    else if (choice < 5) await this.readSolutionOfLoss();
    else if (choice < 6) await this.pressAny();
    else await this.press('Enter');
  }

  private async readSolutionOfLoss(): Promise<void> {
    for (let count = this.choices.below(5); count > 0; count--) await this.press('↑↓');
    await this.press({ key: 'F4', label: 'Solution' });
  }

  private async finishExam(): Promise<void> {
    if (this.screen.kind === 'task' && this.choices.oneIn(2)) await this.work('half');
    await this.press('^G x');
    if (this.screen.kind === 'question') await this.press(this.screen.main!);
  }

  private async work(amount: 'all' | 'half'): Promise<void> {
    const before = this.screen;
    this.log.push(`types ${amount} of the answer`);
    this.computer.work(amount);
    this.screen = readScreen(await this.computer.look());
    this.laws.worked(before, this.screen);
  }

  /** The solution may not fit earlier work, or may have a late effect. Returns whether the task shows as solved. */
  private async solve(): Promise<boolean> {
    await this.work('all');
    if (!this.screen.isSolved) await this.press('F2');
    if (this.screen.isSolved) return true;

    await this.press('^G r');
    await this.press('y');
    await this.work('all');
    if (!this.screen.isSolved) await this.press('F2');
    return this.screen.isSolved;
  }

  private async workOnTask(): Promise<void> {
    const { choices, screen } = this;
    const choice = choices.below(10);

    if (screen.label !== 'LAB') {
      if (choice < 7) await this.work(choice < 3 ? 'all' : 'half');
      await this.press(choice === 9 ? 'F6' : 'F2');
    } else if (choice < 3) await this.solve();
    else if (choice < 6) {
      await this.work('half');
      if (choices.oneIn(3)) await this.press('F2');
      await this.press('F6');
    } else if (choice < 7) await this.copySolution();
    else if (choice < 8) await this.goBack();
    else await this.pressAny();
  }

  private async copySolution(): Promise<void> {
    for (let count = 0; count < 8 && this.screen.kind === 'task'; count++)
      await this.press({ key: 'F4', label: 'Solution' });
    if (this.screen.kind === 'question') await this.press('Enter');
    if (this.screen.kind === 'task') await this.solve();
  }

  /**
   * Law 3. The report must show every loss at once, and have its first selection. The law holds on the day of the exam:
   * afterwards, its repairs share the day with other items.
   */
  private async repairWithEnter(): Promise<void> {
    const report = this.screen;
    const [, solved, total] = /(\d+) of (\d+) tasks solved/.exec(report.text) ?? [];
    const lost = Number(total) - Number(solved);
    const waiting = lost - (report.text.match(/ repaired$|\(withdrawn\)/gm)?.length ?? 0);
    const firstWaiting = /^ (.) +\d+ {2}[^✓] {2}(?!.*( repaired$|\(withdrawn\)))/m.exec(report.text);
    const hasMoved = firstWaiting?.[1] !== '▌' || this.log.at(-1)?.startsWith('report');
    if (!(lost <= 5 && waiting > 0) || hasMoved || !this.laws.isFirstDay) return this.press('Enter');

    const visited: SeenScreen[] = [];
    for (let count = 0; count < 4 * lost && this.screen.kind !== 'home' && visited.length <= waiting; count++) {
      const { kind, label, isSolved, text } = this.screen;
      if (kind === 'task' && !isSolved) {
        if (label !== 'LAB') break;
        visited.push(this.screen);
        if (!(await this.solve())) return;
      }
      await this.press(kind === 'question' && /\by /.test(text.slice(-80)) ? 'y' : 'Enter');
    }

    const titles = new Set(visited.map(({ title }) => title));
    if (this.screen.kind !== 'home' || visited.length !== waiting || titles.size < waiting)
      this.laws.report(
        3,
        `Enter has led through ${titles.size} of ${waiting} lost tasks, and not to Home after them`,
        report,
      );
  }
}

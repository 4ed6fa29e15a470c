// The first start: the language, and one question at a time about experience, the exam date and the daily time.
import { Box } from 'ink';
import { useMemo, useState } from 'react';
import {
  finalDays,
  findAdvisedMinutes,
  parseDay,
  placementTest,
  type StudyCalendar,
} from '#practice/progress/study/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, appAction, backAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { Column, Region } from '../../frame/layout.tsx';
import { List, selectAction } from '../../frame/list.tsx';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Line, Lines, Paragraph, useTextStyle } from '../../frame/text.tsx';
import { type CellKind, renderCell } from '../../text/glyphs.ts';
import { wrapText } from '../../text/textStyle.ts';
import { editText, findFieldError, type SettingsValues } from '../settings/form.ts';

type Answers = Pick<SettingsValues, 'experience' | 'examDate' | 'minutes'>;

interface FirstStartProps {
  today: string;
  initial: Answers;
  skillCount: number;
  tutorialMinutes: number;
}

const questions = ['experience', 'examDate', 'minutes'] as const;
const maxWidth = 62;
const logoRows = 4;

/** Bars that fill from the left, as on Home. */
const chooseLogoCell = (position: number): CellKind => (position < 5 ? 'proven' : position < 9 ? 'learned' : 'notYet');

function Logo({ skillCount }: { skillCount: number }) {
  const app = useApp();
  const { theme, width } = useTextStyle();
  const hasCells = width >= maxWidth;
  const [first = '', second = ''] = wrapText(app.translate('firstStart.intro'), hasCells ? 40 : width);
  const facts = theme.quiet(
    app.translate('firstStart.facts', { count: skillCount, version: app.deps.getKubernetesVersion() }),
  );
  const renderCells = (y: number): string =>
    Array.from({ length: 9 }, (_, x) => renderCell(chooseLogoCell(x + y), theme)).join(' ');
  const lines = [theme.strong('cka-lab'), first, second, facts];
  return <Lines lines={lines.map((line, y) => (hasCells ? `${renderCells(y)}     ${line}` : line))} marginBottom={2} />;
}

function changeLanguage(app: App, code: string | undefined): void {
  if (code) app.busy('', () => app.deps.setLanguage(code));
}

function Languages() {
  const app = useApp();
  const { theme, deps } = app;
  return (
    <Box justifyContent="flex-end" columnGap={2} paddingRight={1} height={1}>
      {[...deps.listLanguages()].map(([code, name]) => (
        <Region key={code} onClick={() => changeLanguage(app, code)}>
          <Line>{code === deps.translations.language ? theme.link(theme.strong(name)) : name}</Line>
        </Region>
      ))}
    </Box>
  );
}

function describeShortage(app: App, calendar: StudyCalendar): string {
  const count = findAdvisedMinutes(calendar);
  return [app.translate('firstStart.shortage'), ...(count ? [app.translate('firstStart.advice', { count })] : [])].join(
    ' ',
  );
}

function TextAnswer({ field, answers, today }: { field: 'examDate' | 'minutes'; answers: Answers; today: string }) {
  const app = useApp();
  const { experience, examDate, [field]: value } = answers;
  const calendar = useMemo(
    () =>
      field === 'minutes' && examDate
        ? app.session.progress.previewCalendar({ experience, examDate, minutes: Number(value) })
        : null,
    [app, field, experience, examDate, value],
  );
  const placeholder = field === 'examDate' ? app.theme.quiet(app.translate('settings.datePlaceholder')) : '';
  return (
    <>
      <Region marginLeft={2} marginBottom={1} cursor={{ x: value.length, y: 0 }}>
        <Line>{value === '' ? placeholder : app.theme.selected(value)}</Line>
      </Region>
      <Paragraph indent={2}>{app.translate(`settings.fields.${field}.about`, { today })}</Paragraph>
      {calendar?.time?.enough === false && (
        <Paragraph indent={2} marginTop={1}>
          {describeShortage(app, calendar)}
        </Paragraph>
      )}
    </>
  );
}

/** Keeps the answers, and handles typing and the keys that switch the language. */
function useQuestions({ initial, today }: FirstStartProps) {
  const app = useApp();
  const [answers, setAnswers] = useState(initial);
  const [{ index, isUntouched }, setPosition] = useState({ index: 0, isUntouched: true });
  const field = questions[index] ?? 'experience';
  useKeys((key) => {
    const text = field === 'experience' ? undefined : editText(answers[field], key, isUntouched);
    const codes = [...app.deps.listLanguages().keys()];
    const current = codes.indexOf(app.deps.translations.language);
    if (text !== undefined) {
      setAnswers({ ...answers, [field]: text });
      setPosition({ index, isUntouched: false });
    } else if (field === 'experience' && (key.name === 'left' || key.name === 'right'))
      changeLanguage(app, codes.at((current + (key.name === 'left' ? -1 : 1)) % codes.length));
  });

  const save = (): void => {
    const { experience, examDate, minutes } = answers;
    const isSoon = (parseDay(examDate) ?? Number.POSITIVE_INFINITY) - (parseDay(today) ?? 0) <= finalDays;
    app.session.progress.setGoal({
      experience: experience === 'some' && isSoon ? 'exam-soon' : experience,
      examDate: examDate || 'none',
      minutes: Number(minutes),
    });
    app.navigate('home');
  };
  const submit = (): void => {
    const error = field === 'experience' ? undefined : findFieldError(app, answers, field, today);
    if (error || index < questions.length - 1) setPosition({ index: error ? index : index + 1, isUntouched: true });
    else app.busy(app.translate('app.opening'), save);
    if (error) app.showMessage(error);
  };
  const back = backAction(() => setPosition({ index: index - 1, isUntouched: true }));
  const firstActions: Action[] = [
    { ...selectAction, priority: 8 },
    { name: 'firstStart.language', keyLabel: '←→', priority: 7 },
    { ...appAction(app, 'quit', 5), keys: ['ctrl-c', 'ctrl-d'] },
  ];
  const actions = [enterAction(submit, 'firstStart.continue'), ...(index > 0 ? [back] : firstActions)];
  return { answers, setAnswers, index, field, actions };
}

function FirstStart(props: FirstStartProps) {
  const app = useApp();
  const { size } = app;
  const { answers, setAnswers, index, field, actions } = useQuestions(props);
  const width = Math.min(maxWidth, size.columns - 2);
  const spare = bodyHeight(size) - panelRows - 7 - logoRows - 2;
  const minutes = { tutorial: props.tutorialMinutes, placement: placementTest.minutes };
  const rows = (['new', 'some'] as const).map((item) => ({
    item,
    cells: [
      app.translate(`home.experience.${item}.label`),
      width < maxWidth ? '' : app.translate(`firstStart.experience.${item}`, minutes),
    ],
  }));
  return (
    <Screen
      section="home"
      header={index > 0 ? <Box height={1} /> : undefined}
      actions={actions}
      acceptsText={field !== 'experience'}
    >
      <Languages />
      <Column width={width} alignSelf="center" marginTop={Math.max(0, Math.floor(spare * 0.4) - 1)}>
        {spare >= 0 && <Logo skillCount={props.skillCount} />}
        <Panel
          title={app.translate(`firstStart.questions.${field}`)}
          note={app.translate('firstStart.position', { n: index + 1, of: questions.length })}
          isFocused
        >
          <Box flexDirection="column" marginTop={1}>
            {field === 'experience' ? (
              <List
                rows={rows}
                columns={['fill', 'left']}
                selected={answers.experience}
                onSelect={(experience) => setAnswers({ ...answers, experience })}
                height={2 * rows.length - 1}
                rowGap={1}
              />
            ) : (
              <TextAnswer field={field} answers={answers} today={props.today} />
            )}
          </Box>
        </Panel>
      </Column>
    </Screen>
  );
}

export function firstStartScreen({ session }: App): AppScreen {
  const { plan, readiness } = session.progress.overview();
  const props: FirstStartProps = {
    today: plan.today,
    initial: { experience: 'new', examDate: '', minutes: String(plan.minutes) },
    skillCount: readiness.skills.length,
    tutorialMinutes: session.tutorial.list()[0]?.tutorial.minutes ?? 0,
  };
  return { view: () => <FirstStart {...props} /> };
}

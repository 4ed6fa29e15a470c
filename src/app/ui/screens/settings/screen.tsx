// The settings: experience, exam date, Kubernetes version, minutes per day, language and marks.

import { useState } from 'react';
import { currentRelease } from '#releases/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { backAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { moveSelection, selectAction } from '../../frame/list.tsx';
import { Panel } from '../../frame/panel.tsx';
import { Screen } from '../../frame/screen.tsx';
import { Line, Paragraph } from '../../frame/text.tsx';
import { renderMark } from '../../text/glyphs.ts';
import {
  cycleOption,
  editText,
  findFieldError,
  isTextField,
  readVersionSetting,
  type SettingsField,
  type SettingsValues,
  saveSettings,
} from './form.ts';

interface FieldProps {
  field: SettingsField;
  values: SettingsValues;
  isSelected: boolean;
  onClick(): void;
}

function formatOption(app: App, field: SettingsField, value: string): string {
  if (field === 'language') return app.deps.listLanguages().get(value) ?? value;
  if (field === 'kubernetes')
    return value || app.translate('settings.options.default', { version: currentRelease.name });
  return isTextField(field) ? value : app.translate(`settings.options.${value}`);
}

function Field({ field, values, isSelected, onClick }: FieldProps) {
  const app = useApp();
  const { theme } = app;
  const value = values[field];
  const option = formatOption(app, field, value);
  const placeholder = field === 'examDate' ? theme.quiet(app.translate('settings.datePlaceholder')) : '';
  const label = app.translate(`settings.fields.${field}.label`);
  const style = isSelected ? theme.selected : String;
  return (
    <Region flexDirection="row" onClick={onClick}>
      <Line width={24}>{`${isSelected ? renderMark('selected', theme) : ' '} ${style(label)}`}</Line>
      <Region cursor={isSelected && isTextField(field) ? { x: value.length, y: 0 } : undefined}>
        <Line>
          {isTextField(field)
            ? style(value) + (value === '' ? placeholder : '')
            : isSelected
              ? `${style(option)}  ${theme.quiet('← →')}`
              : option}
        </Line>
      </Region>
    </Region>
  );
}

interface FormProps {
  initial: SettingsValues;
  today: string;
  first: SettingsField;
  onClose(isSaved: boolean): void;
}

const fields: readonly SettingsField[] = ['experience', 'examDate', 'kubernetes', 'minutes', 'language', 'marks'];

function SettingsForm({ initial, today, first, onClose }: FormProps) {
  const app = useApp();
  const [values, setValues] = useState(initial);
  const [{ field, isUntouched }, setFocus] = useState({ field: first, isUntouched: true });
  const select = (next: SettingsField): void => setFocus({ field: next, isUntouched: true });
  useKeys((key) => {
    const name = key.name === 'tab' ? 'down' : key.name === 'shift-tab' ? 'up' : key.name;
    const next = moveSelection(fields, field, { ...key, name }, fields.length);
    const text = isTextField(field) ? editText(values[field], key, isUntouched) : undefined;
    if (next) select(next);
    else if (text !== undefined) {
      setValues({ ...values, [field]: text });
      setFocus({ field, isUntouched: false });
    } else if (name === 'left' || name === 'right' || key.text === ' ')
      setValues(cycleOption(app, values, field, name === 'left' ? -1 : 1));
  });

  const save = (): void => {
    saveSettings(app, values);
    onClose(true);
    app.showMessage(app.translate('settings.saved'));
  };
  const submit = (): void => {
    const invalid = fields.find((one) => findFieldError(app, values, one, today));
    if (invalid) app.showMessage(findFieldError(app, values, invalid, today) ?? '');
    if (invalid) select(invalid);
    else app.busy('', save);
  };
  const actions = [
    enterAction(submit, 'settings.save'),
    selectAction,
    ...(isTextField(field) ? [] : [{ name: 'settings.change', keyLabel: '←→', priority: 7 }]),
    backAction(() => onClose(false)),
  ];
  return (
    <Screen label="cka-lab" actions={actions} acceptsText>
      <Panel title={app.translate('actions.settings.label')} isFocused>
        {fields.map((one) => (
          <Field key={one} field={one} values={values} isSelected={one === field} onClick={() => select(one)} />
        ))}
      </Panel>
      <Panel title={app.translate(`settings.fields.${field}.label`)}>
        <Paragraph>{app.translate(`settings.fields.${field}.about`, { today })}</Paragraph>
      </Panel>
    </Screen>
  );
}

export function createSettings(
  app: App,
  onClose: FormProps['onClose'],
  first: SettingsField = 'experience',
): AppScreen {
  const { experience, examDate, minutes, today } = app.session.progress.plan();
  const initial: SettingsValues = {
    experience: experience ?? 'new',
    examDate: examDate ?? '',
    kubernetes: readVersionSetting(app),
    minutes: String(minutes),
    language: app.deps.translations.language,
    marks: app.theme.isAscii ? 'ascii' : 'unicode',
  };
  return {
    view: () => <SettingsForm initial={initial} today={today} first={first} onClose={onClose} />,
  };
}

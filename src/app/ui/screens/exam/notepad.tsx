// The exam notepad: one text shared by all tasks and saved as the user types.
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction, docsAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import type { KeyPress } from '../../tty/keyboard.ts';
import { EditState } from '../edit/state.ts';
import { EditorScreen } from '../edit/view.tsx';

/** The pause in typing after which the text is saved, in milliseconds. */
const saveDelay = 500;

function Notepad({ edit, onKey, onBack }: { edit: EditState; onKey(key: KeyPress): void; onBack(): void }) {
  const app = useApp();
  useKeys(onKey);
  const savingAfter = (action: Action): Action => {
    const [name] = action.keys ?? [];
    return name === undefined ? action : { ...action, run: () => onKey({ name, text: '' }) };
  };
  const actions = [
    backAction(onBack, 'back', ['ctrl-x']),
    ...edit.editingActions().map(savingAfter),
    docsAction(() => app.docs.open()),
  ];
  return (
    <EditorScreen edit={edit} title={app.translate('exam.title.notes')} actions={actions} about={['help.notes']} />
  );
}

export function notepadScreen(app: App): AppScreen {
  const before = app.screen;
  const { exam } = app.session;
  let savedText = exam.notepad();
  const edit = new EditState(app.translate('exam.title.notes'), savedText, () => {});
  edit.press({ name: 'ctrl-end', text: '' });

  let waiting: NodeJS.Timeout | undefined;
  const save = (): void => {
    clearTimeout(waiting);
    if (edit.text === savedText) return;
    // Lines that another window has added since this one opened the notes are kept.
    const own = new Set([...savedText.split('\n'), ...edit.text.split('\n'), '']);
    const added = exam
      .notepad()
      .split('\n')
      .filter((line) => !own.has(line));
    savedText = edit.text;
    exam.saveNotepad(added.length === 0 ? savedText : `${savedText.replace(/(?<=.)$/, '\n')}${added.join('\n')}\n`);
  };
  const press = (key: KeyPress): void => {
    edit.press(key);
    clearTimeout(waiting);
    waiting = setTimeout(save, saveDelay);
  };
  return {
    isOfExam: true,
    parent: before,
    view: () => <Notepad edit={edit} onKey={press} onBack={() => app.show(before)} />,
    hidden: save,
  };
}
